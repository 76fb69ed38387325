// The refusals of src/runtime, in European Portuguese.
export const runtime = {
  IdempotencyKeyReused:
    'Já enviou este formulário com outros dados. Trata-se de mais um registo? Nesse caso, envie-o de novo. O primeiro mantém-se.',
  NothingToDo: 'Isto não mudaria nada. Pode já ter sido feito. Atualize a página para ver a situação.',
  StreamChanged:
    'Isto foi alterado depois de ter aberto o formulário, por outra pessoa ou noutro separador. A sua versão ainda não foi guardada.',
  KeyDestroyed:
    'Os dados desta pessoa foram apagados. Para voltar a participar, precisa de um novo convite e de uma nova conta.',
  CommandTooLarge: 'É demasiado para registar de uma vez: o limite é de 900 KiB. Encurte ou divida o conteúdo.',
  TooMuchContention:
    'O serviço está a tratar demasiados pedidos destes ao mesmo tempo. Nada foi feito. Tente novamente daqui a pouco.',
  LogUnavailable:
    'O serviço não consegue guardar dados de momento. Nada foi registado. Tente novamente daqui a pouco. ' +
    'Se o problema persistir, avise quem gere o serviço.',
  OutcomeUnknown:
    'Ainda não se sabe se isto foi guardado. Volte a enviar o mesmo formulário. Não será executado duas vezes.',
  ClockUntrusted:
    'O serviço parou para proteger os prazos, porque o relógio pode estar errado. Tente dentro de um minuto. ' +
    'Se o problema persistir, avise quem gere o serviço.',
  PositionBeyondHead: 'O histórico ainda não chegou a esta posição. Escolha uma anterior ou tente mais tarde.',
  ViewLagging: 'O serviço ainda está a processar as últimas alterações. Tente novamente daqui a pouco.',
  ShuttingDown: 'O serviço está a encerrar. Tente quando voltar a estar disponível.',
  InvalidCursor: 'Esta ligação para a página seguinte não corresponde à lista. Recomece na primeira página.',
};
