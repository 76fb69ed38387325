// The refusals of src/custody/heaps, in Portuguese.
export const heaps = {
  NotYoursToUse:
    'Não pode consumir nem eliminar este lote, porque não lhe pertence. Devolva-o ao proprietário, que depois lho pode dar.',
  DisposalNeedsCode:
    'Falta o código de valorização ou eliminação. Escolha o que consta da guia de resíduos, como R3 ou D10.',
  CodeIsForDisposal:
    'Só o envio para tratamento tem um código de operação. Retire o código ou registe um envio para tratamento.',
  LossNeedsReason: 'O material perdido ou furtado precisa de uma explicação. Diga o que aconteceu, tanto quanto sabe.',
  NothingIsMissing:
    'Não falta neste lote nada que tenha sido furtado ao proprietário. Registe o material como encontrado ou como um lote novo.',
  MoreThanWasTaken:
    'Isso é mais do que falta. Indique no máximo a quantidade em falta e registe o resto como encontrado.',
  PlaceIsInOtherHands:
    'Nesse local o lote ficaria em mãos alheias. Faça antes uma oferta do lote ou escolha outro local.',
  LotIsThereAlready: 'O lote já está nesse local. Escolha outro ou deixe-o onde está.',
};
