// The refusals of src/custody/containers, in Portuguese.
export const containers = {
  NoSuchContainer: 'Não foi possível encontrar este contentor. Verifique a ligação ou procure-o na lista.',
  NoLotChosen: 'Não foi escolhido nenhum lote. Escolha pelo menos um.',
  ContainerIsEmpty: 'Este contentor está vazio. Coloque nele um lote antes de o oferecer.',
  ContainerIsFull: 'Um contentor leva no máximo 200 lotes. Junte alguns lotes ou use outro contentor.',
  NotInContainer: 'Este lote não está neste contentor. Atualize a página para ver o conteúdo.',
  ContainerHasOneHolder:
    'Todos os lotes de um contentor têm de ter o mesmo detentor. Entregue primeiro o lote ou use outro contentor.',
  ContainerOfferBroken:
    'A oferta de um dos lotes terminou, e um contentor só se aceita inteiro. Recuse a oferta e peça uma nova.',
  LotMustTravelAlone:
    'Este lote contaria para uma quota ou uma parte atribuída. Tem de ser retirado do contentor e oferecido em separado.',
};
