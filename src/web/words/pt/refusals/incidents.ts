// The refusals of src/incidents, in Portuguese.
export const incidents = {
  NoSuchIncident: 'Este incidente não foi encontrado. Verifique a ligação ou procure-o na lista de incidentes.',
  IncidentOver: 'Este incidente já foi encerrado. Se houver outro problema, dê um novo alarme.',
  MayNotRaiseAlarm:
    'Só os membros no pleno gozo dos seus direitos podem dar o alarme. Avise já um membro. Se alguém estiver em perigo, ligue para o número de emergência.',
  NoSuchSite: 'Este local ou instalação não foi encontrado. Escolha um da lista.',
  EmptyNote: 'A nota está vazia. Escreva algo ou junte uma fotografia.',
  MayNotCloseIncident:
    'Só os fiéis de armazém, os administradores, os guardiões e os contactos do local podem encerrar um incidente. Junte uma nota com o que sabe e peça a um deles.',
  MayNotPrepareAlarms:
    'Só os fiéis de armazém e os administradores podem alterar os planos de alarme e o número de emergência. Peça a um deles.',
  ContactNotAMember: 'Um dos contactos não é membro no pleno gozo dos seus direitos. Escolha outra pessoa.',
};
