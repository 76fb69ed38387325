// The refusals of src/siphoning, in European Portuguese.
export const siphoning = {
  MayNotReportAttempt: 'Só os membros ativos podem registar uma tentativa. Conte a um membro o que aconteceu.',
  NoSuchAttemptReport: 'Este relato não existe. Talvez já tenha sido retirado.',
  NotYourAttemptReport: 'Só quem fez um relato o pode retirar. Fale com esse membro, ou registe o que sabe.',
  NotAnOutsideParty:
    'Esta não é uma entidade externa registada. Escolha outra, ou deixe o campo em branco e diga no relato quem era.',
};
