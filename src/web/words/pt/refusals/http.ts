// The refusals of src/http, in European Portuguese.
export const http = {
  SignInLapsed:
    'Este início de sessão expirou ou começou noutro navegador. Recomece e conclua-o no mesmo navegador em dez minutos.',
  SignInDeclined:
    'A sessão não foi iniciada, porque o acesso foi recusado no serviço de autenticação. Tente novamente e autorize-o.',
  AccountNotTaken: 'Esta conta foi substituída ou pertence ao operador. Entre com a sua conta pessoal atual.',
  IssuerUnfit:
    'Esta forma de iniciar sessão está mal configurada. Avise quem gere o serviço: a causa consta do registo técnico.',
  MalformedRequest: 'O pedido tem dados em falta, inválidos ou inesperados. Verifique o endereço e o que introduziu.',
  NotJson:
    'Não foi possível ler os dados enviados. Retire os caracteres inválidos e os nomes de campo reservados e volte a enviar.',
  ListTooLong: 'Uma lista tem demasiados elementos. Encurte-a e tente novamente.',
  NestedTooDeeply: 'Os dados enviados têm demasiados níveis. Veja em /openapi.json o que é aceite.',
  IdempotencyKeyRequired: 'Falta ao pedido a chave que evita executá-lo duas vezes. Volte a carregar o formulário.',
  InvalidIdempotencyKey: 'A chave do pedido não é válida. Volte a carregar o formulário.',
  InvalidPrecondition: 'O cabeçalho If-Match não é válido. Envie a ETag recebida, com as aspas: "4711".',
  InvalidAsOf: 'O valor de asOf não é válido. Escreva 4711, 2026-03-02 ou 2026-03-02T10:00:00+01:00.',
  InvalidWaitFor: 'O valor de waitFor não é válido. Use um número inteiro a partir de 1.',
  InvalidLastEventId: 'O cabeçalho Last-Event-ID não é válido. Envie o número do último evento recebido.',
  InstantInFuture: 'O momento pedido está no futuro. Escolha um anterior.',
  NoDryRun: 'Esta ação não pode ser simulada e nada foi feito. Quando quiser, envie o pedido sem simulação.',
  TokenRequired: 'Não tem sessão iniciada. Inicie sessão para continuar.',
  InvalidToken: 'A sua sessão expirou ou não é válida aqui. Volte a iniciar sessão.',
  ForeignOrigin:
    'Este formulário não veio de uma página nossa e, por segurança, foi ignorado. Abra a página neste site e envie-o a partir dela.',
  NotLinked:
    'A sua conta não está associada a esta comunidade. Peça um convite a um administrador ou aguarde que o seu novo acesso fique ativo.',
  RoleRequired: 'Não tem o cargo necessário para isto. Pergunte a um administrador quem pode ajudar.',
  NotRepresentative: 'De momento não representa esta entidade. Peça a sua nomeação a um administrador.',
  OperatorOnly: 'Só o operador pode fazer isto. Peça a quem gere o serviço.',
  LocalIssuerOff: 'Este serviço usa um serviço de autenticação externo. Obtenha aí o seu token.',
  RefusedToAll: 'Ninguém tem acesso a este endereço. Se chegou por uma ligação, avise quem gere o serviço.',
  NotFound: 'Isto não existe ou não tem permissão para o ver. Verifique o endereço e se tem sessão iniciada.',
  NoSuchRoute: 'Não há nada neste endereço. Verifique se está bem escrito.',
  MethodNotAllowed: 'Este endereço não aceita este método HTTP. Veja em /openapi.json o que é aceite.',
  TooManyRows:
    'A lista excede o limite de 100 000 linhas por folha de cálculo. Filtre-a ou consulte-a página a página.',
  TooSlow: 'O pedido demorou demasiado a chegar. Verifique a ligação à Internet e tente novamente.',
  TooLarge: 'O que enviou é demasiado grande. Escolha um ficheiro menor ou encurte o texto.',
  HeadersTooLarge: 'Os cabeçalhos do pedido são demasiado grandes. Encurte o endereço ou apague os cookies deste site.',
  UnsupportedMediaType:
    'Este endereço não aceita dados neste formato. Volte a carregar o formulário e envie-o de novo.',
  RebuildUnderWay: 'As vistas já estão a ser reconstruídas. Aguarde que o processo termine.',
  ClockMovesForward: 'O relógio só anda para a frente. Escolha uma hora posterior.',
  TooManyRequests: 'Houve demasiados pedidos seus ou da sua rede. Aguarde um pouco e tente novamente.',
  TooManyListeners:
    'O serviço não aceita mais ligações em direto. Feche os separadores desnecessários ou tente mais tarde.',
  IssuerUnavailable: 'O serviço de autenticação não responde. Tente novamente dentro de alguns minutos.',
  Unavailable:
    'O serviço não consegue responder de momento. Tente novamente daqui a pouco. Se o problema persistir, avise quem gere o serviço.',
};
