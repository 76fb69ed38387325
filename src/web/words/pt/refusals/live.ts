// The refusals of src/live, in Portuguese.
export const live = {
  NothingToReportOn: 'Este encontro ou incidente não foi encontrado. Abra o direto a partir da respetiva página.',
  NoSuchLivePage: 'Esta página em direto não foi encontrada. Verifique a ligação ou procure na lista.',
  LivePageAlreadyOpen: 'Esta página em direto já está aberta. Já pode escrever nela.',
  LivePageHasEnded: 'Este direto terminou. Volte a abri-lo se houver mais para contar.',
  EmptyLiveLine: 'A nota está vazia. Escreva algo ou junte uma fotografia.',
  NoSuchLiveLine: 'Esta nota já foi retirada. Não precisa de fazer nada.',
};
