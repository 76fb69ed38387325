// The refusals of src/documentaries, in Portuguese.
export const documentaries = {
  NoSuchDocumentary: 'Este documentário não foi encontrado. Pode ter sido retirado. Procure na lista.',
  DocumentaryEmpty:
    'Um documentário precisa de uma história ou de um período. Escolha uma história ou indique o primeiro e o último dia.',
  PeriodUnclear:
    'Um período precisa de um primeiro dia e de um último que não lhe seja anterior. Corrija os dias ou deixe ambos em branco.',
  ChapterNotPublished: 'Uma destas histórias não está publicada. Publique-a primeiro ou deixe-a de fora.',
  DocumentaryTooLarge:
    'Este documentário tem mais de 3 GiB de imagens, som e filme. Peça ao autor que o divida em dois.',
  PeriodTooLong: 'Este período tem mais de 500 votações. Peça ao autor que escolha um mais curto.',
  TooManyDownloads: 'Estão a ser descarregados demasiados documentários. Tente de novo dentro de um minuto.',
};
