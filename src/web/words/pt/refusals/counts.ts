// The refusals of src/custody/counts, in Portuguese.
export const counts = {
  NothingCounted: 'Não foi contado nenhum lote. Indique pelo menos uma quantidade, ou 0 se já não restar nada.',
  NotAtCountedPlace:
    'Segundo os registos, este lote não estava neste local à hora da contagem. Verifique o local e a hora, ou deixe-o de fora.',
  CountTooOld: 'Este lote mudou demasiadas vezes desde a contagem para se poder comparar. Conte-o de novo.',
  NoDifferenceWaiting: 'Esta diferença não aguarda confirmação. Atualize a página para ver o ponto da situação.',
  MayNotReviewCount:
    'Uma diferença grande é verificada por um fiel de armazém que não fez a contagem. Se não houver outro, peça a um administrador.',
};
