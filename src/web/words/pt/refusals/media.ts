// The refusals of src/media, in Portuguese.
export const media = {
  NotAChronicler:
    'Só os cronistas podem fazer isto ou, enquanto não houver, os administradores. Peça a um deles ou proponha-se como cronista.',
  PicturesNotPublic:
    'Os estatutos não permitem publicar imagens, som ou vídeo. Qualquer membro pode propor a alteração dessa regra.',
  MediumNotSupported:
    'Este ficheiro está danificado ou não pode ser publicado. Use JPEG, PNG ou WebP para imagens, MP3, M4A, Ogg ou WAV para som e MP4, MOV ou WebM para vídeo.',
  HeicNotSupported:
    'As imagens HEIC não podem ser publicadas. Guarde-a primeiro como JPEG. No iPhone, escolha-a na fototeca e não em Ficheiros.',
  PictureTooLarge: 'Esta imagem tem mais de 65 megapíxeis. Guarde primeiro uma cópia mais pequena.',
  NoSuchMedium: 'Esta imagem ou gravação não foi encontrada. Verifique a ligação ou volte a juntar o ficheiro.',
  MediumNotDescribed: 'Esta imagem ou gravação ainda não tem descrição. Descreva-a e indique quem concordou.',
  MediumIsWithdrawn: 'Esta imagem ou gravação foi retirada e não pode voltar a ser publicada.',
  RangeBeyondFile: 'A parte pedida fica depois do fim do ficheiro. Peça o ficheiro inteiro.',
  MediaStoreUnavailable: 'De momento não é possível guardar nem ler imagens e gravações. Tente mais tarde.',
};
