// The refusals of src/custody/corrections, in Portuguese.
export const corrections = {
  NoEntryToCorrect:
    'Este lote não tem essa entrada, baixa ou achado. Escolha um dos seus registos. ' +
    'Se for uma parte, corrija o lote de origem. Se vier de uma produção, corrija a produção.',
  MayNotCorrect: 'Não pode corrigir este registo. Peça a quem gere o armazém ou a quem tinha o lote na altura.',
  EntrySaysSoAlready: 'O registo já tem esta quantidade. Indique a quantidade certa.',
  StrikingOutNeedsReason: 'Só é possível anular um registo com um motivo. Explique porque não deve constar.',
  RecoveryCannotGrow: 'Uma recuperação só pode ser corrigida para menos. Se voltou mais material, registe outra.',
  ArrivalTooSmall:
    'Com esta quantidade, nada teria sido aceite. Indique tudo o que chegou, incluindo a parte recusada.',
  CorrectionBlocked:
    'Há atos posteriores que impedem esta correção. Corrija-os ou desfaça-os primeiro e tente de novo.',
  NoSuchCorrection: 'Esta correção não foi encontrada. Verifique a ligação ou procure-a na página do lote.',
  CorrectionSettled: 'Esta correção já não está pendente. Atualize a página para ver a situação.',
  CorrectionOvertaken: 'O registo foi corrigido entretanto. Recuse esta correção e volte a verificar o registo.',
  MayNotSecondCorrection:
    'Esta correção tem de ser verificada por uma segunda pessoa. A página da correção indica quem o pode fazer.',
  NoCorrectionToAcknowledge: 'Esta correção não aguarda a sua leitura. Não precisa de fazer mais nada.',
  NameTaken: 'Este nome já está a ser usado. Escolha um que permita distinguir os dois.',
  MayNotRename: 'Não pode corrigir este nome. Peça a um fiel de armazém ou a um administrador.',
  MayNotCorrectSource: 'Só um fiel de armazém ou quem registou a carga pode corrigir a origem. Peça a um deles.',
  NotALoad: 'Este lote não deu entrada como carga. Corrija a origem na carga de que provém.',
};
