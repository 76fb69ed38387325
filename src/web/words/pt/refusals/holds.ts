// The refusals about holds, in Portuguese.
export const holds = {
  LotOnHold:
    'Este lote está retido por causa de um incidente e só pode ser posto a salvo ou contado. Aguarde o fim da retenção ou peça a um administrador que a levante.',
  NoHolds: 'Os estatutos não permitem retenções. Qualquer membro pode propor alterar esta regra.',
  MayNotOrderHold: 'Só um fiel de armazém ou um guardião pode reter lotes. Peça a um deles.',
  HoldNeedsPlace:
    'Este incidente não tem local, por isso não há lotes a reter. Dê o alarme no local onde estão os lotes.',
  OnHoldAlready: 'Os lotes deste local já estão retidos. Recarregue a página para ver até quando.',
  HoldNeedsVote:
    'Os lotes deste local foram retidos há menos de 30 dias. Repetir a retenção exige uma votação. Pode propô-la na página do incidente.',
  NoSuchHold: 'Esta retenção não foi encontrada. Pode ter sido substituída por outra. Consulte a página do incidente.',
  MayNotLiftHold: 'Só um administrador pode levantar uma retenção. Peça a um deles.',
  HoldOver: 'Esta retenção já terminou. Não precisa de fazer nada.',
};
