// The refusals of src/gatherings, in Portuguese.
export const gatherings = {
  MayNotPlanGathering: 'Só os membros podem planear um encontro. Peça a um membro que o publique.',
  NoSuchGathering: 'Este encontro não foi encontrado. Verifique a ligação ou procure na lista de encontros.',
  NotAnOrganiser:
    'Só a organização pode fazer isto. Fale com quem o criou, com um administrador ou com um fiel de armazém.',
  GatheringOver: 'Este encontro já terminou ou foi cancelado. Planeie um novo.',
  GatheringEndsTooEarly: 'O fim tem de ser depois do início e no futuro. Verifique as datas.',
  GatheringTooLong: 'Um encontro pode durar no máximo 31 dias. Verifique as datas ou planeie vários encontros.',
  ItemOutsideGathering:
    'Cada atividade tem de decorrer durante o encontro e terminar depois de começar. Verifique as datas e as horas do programa.',
  NoSuchGatheringSite: 'Esta instalação ou este local não foi encontrado. Escolha outro, ou nenhum.',
  TooManyAnnouncements: 'Já há 10 avisos. Retire um que esteja desatualizado.',
  NoSuchAnnouncement: 'Este aviso já foi retirado. Não precisa de fazer nada.',
};
