// The refusals of src/calls-for-help, in Portuguese.
export const callsForHelp = {
  MayNotCallForHelp: 'Só os membros podem pedir ajuda. Peça a um membro que o faça.',
  NothingToHelpWith:
    'Só é possível pedir ajuda para um incidente em aberto, um encontro ou uma mobilização que ainda não terminou. Comece na respetiva página.',
  NoSuchCall: 'Este pedido de ajuda não foi encontrado. Verifique se a ligação está completa.',
  CallEnded: 'Este pedido de ajuda terminou. Não é preciso mais nada.',
  CallEndsTooEarly: 'A hora até à qual a ajuda é precisa já passou. Escolha uma hora mais tardia.',
  NoSuchNeed: 'Isto não consta do que é preciso. O pedido pode ter sido alterado. Veja-o de novo.',
  NeedHasPledges:
    'Não é possível retirar uma necessidade com promessas. Reduza a quantidade ou remova primeiro as promessas.',
  EnoughPledged: 'Disto já há o suficiente. Obrigado. Veja o que mais falta.',
  PledgeTooLarge: 'Está a oferecer mais do que é preciso. Indique, no máximo, a quantidade que ainda falta.',
  PledgeNotInTime:
    'Essa hora já passou ou é posterior ao fim do pedido. Escolha uma hora em que a ajuda ainda seja precisa.',
  HelperNeedsName: 'A organização precisa de um nome para saber quem vem. Basta o primeiro nome.',
  TooManyPledges: 'Este pedido não aceita mais promessas. Fale com a organização.',
  NoSuchPledge: 'Esta promessa não foi encontrada. Pode ter sido retirada ou removida.',
  PledgeArrivedAlready: 'A chegada desta promessa já está registada. Se for engano, a organização pode removê-la.',
};
