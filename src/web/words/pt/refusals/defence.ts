// The refusals of src/defence, in European Portuguese.
export const defence = {
  MayNotFileEvidence: 'Só os membros ativos podem apresentar provas. Peça a um que o faça por si.',
  EvidenceAlreadyFiled: 'Este ficheiro já está registado. Pode referi-lo sem o enviar de novo.',
  MediaTypeNotTaken:
    'O tipo de ficheiro não é válido. Envie-o com o tipo correto, como image/jpeg, ou como application/octet-stream.',
  EvidenceNotFiled: 'Um ficheiro indicado não está registado. Envie-o primeiro como prova.',
  EvidenceEmpty: 'O ficheiro está vazio. Escolha outro.',
  EvidenceIncomplete: 'Só chegou parte do ficheiro. Volte a enviá-lo.',
  PictureNotCleanable:
    'Não é possível mostrar este ficheiro sem a posição GPS. Isso só funciona com fotografias JPEG, PNG e WebP intactas. Para obter o original, retire /picture do endereço.',
  EvidenceStoreUnavailable:
    'De momento não é possível guardar nem abrir provas. Tente novamente daqui a pouco. ' +
    'Se o problema persistir, avise quem gere o serviço.',
  MayNotReport: 'Só os membros ativos podem denunciar ou confirmar sabotagem. Conte a um membro o que viu.',
  NotAFacility: 'Esta não é uma instalação registada. Escolha outra ou peça a um administrador que a registe.',
  NotYetHappened: 'A data indicada está no futuro. Indique quando ocorreu o incidente.',
  NoSuchReport: 'Não foi possível encontrar esta denúncia. Verifique a ligação ou procure na lista.',
  OwnReport: 'Não pode confirmar a sua própria denúncia. Peça a outros membros que tenham visto o sucedido.',
  CorroboratedAlready: 'Já confirmou esta denúncia. Não precisa de fazer mais nada.',
  NotAWitness: 'Só quem fez ou confirmou a denúncia pode juntar ficheiros. Peça a uma dessas pessoas que junte o seu.',
  EvidenceAttachedAlready: 'Este ficheiro já faz parte da denúncia. Não precisa de fazer mais nada.',
  TooMuchEvidence: 'Uma denúncia pode ter no máximo 50 ficheiros. Faça uma nova denúncia para os restantes.',
  SabotageConfirmedAlready: 'Esta denúncia já tem confirmações suficientes. Não precisa de fazer mais nada.',
};
