// The refusals of src/governance, in European Portuguese.
export const governance = {
  NoVeto:
    'Esta proposta não pode ser vetada: os estatutos não o preveem, ela diz respeito aos guardiões ou o veto já foi superado. ' +
    'Pode propor a sua revogação.',
  GroundNotListed: 'Os estatutos não admitem veto com este fundamento. Escolha um dos fundamentos previstos.',
  VetoedAlready: 'Já vetou esta proposta. Não precisa de fazer mais nada.',
  VetoWindowOver: 'O prazo de veto terminou. Pode propor a revogação da decisão.',
  NoEarlyClose:
    'Esta votação não pode ser encerrada mais cedo. Os estatutos não o permitiam quando foi marcada. Termina no fim do prazo.',
  BallotsMissing:
    'Ainda nem todos votaram. Uma votação só pode ser encerrada mais cedo quando todos os eleitores tiverem votado pessoalmente.',
  BallotsTooRecent:
    'Um voto foi entregue ou alterado há pouco tempo. Se a votação não for aberta e unânime, todos têm tempo para reagir. ' +
    'A página da proposta indica quando pode encerrá-la.',
  NoShowOfHands:
    'Os estatutos não permitem decidir por braço no ar. Ponha a proposta a votação online ou proponha alterar as regras.',
  NotForShowOfHands:
    'Esta proposta não pode ser decidida por braço no ar. Isso só é possível em votações abertas de sim ou não que não alterem as regras dos estatutos.',
  NotOnSessionAgenda: 'A proposta não consta da ordem de trabalhos desta sessão ordinária. Acrescente-a primeiro.',
  SessionTooSoon:
    'A sessão começa demasiado cedo. Os membros precisam de três dias de antecedência e do prazo de leitura dos estatutos. Escolha uma sessão posterior.',
  NoHandsAwaited: 'Esta proposta não aguarda uma votação por braço no ar. Abra-a para ver o ponto da situação.',
  NotATeller: 'Não é escrutinador desta proposta. A página da proposta indica quem os administradores nomearam.',
  TellerIsParty:
    'Uma das pessoas indicadas não pode ser escrutinadora. Escolha dois outros membros que não sejam árbitros, autores da proposta nem visados por ela.',
  NotAllPresent:
    'Uma das pessoas indicadas não tem presença registada ou não consta do caderno eleitoral. Reveja a lista. Um administrador pode marcar quem faltar.',
  HandsDoNotFit:
    'Tem de haver pelo menos um voto, e não mais votos do que presentes. Conte de novo ou peça a um administrador que marque quem faltar.',
  HandsCounted: 'Os escrutinadores já chegaram à mesma contagem. Se estiver errada, impugne o resultado.',
  AwaitsShowOfHands:
    'Uma proposta que esta sessão vai decidir tem de ficar na ordem de trabalhos. Se não houver contagem, volta à discussão no fim da sessão.',
  OwnCheckInOnly:
    'Numa sessão de emergência, cada membro marca a sua presença, porque ela dá direito a voto. Peça-lhes que abram a página da sessão.',
  NoVoteHere: 'Esta pessoa não é membro. Só se regista a presença de membros.',
  NotContestable:
    'Esta votação não pode ser impugnada agora. Se os estatutos o previrem, há um prazo para isso após a certificação. ' +
    'Consulte os prazos da proposta.',
  NoStanding:
    'Só pode impugnar a votação o proponente, quem é visado por ela e quem tinha ou reclamou direito de voto. Fale com uma dessas pessoas.',
  DisputedAlready: 'Já impugnou esta votação. Pode corrigir a impugnação até um árbitro dar parecer.',
  TooManyDisputes: 'Esta votação atingiu o limite de 100 impugnações. Pode juntar-se a uma que esteja pendente.',
  RecountedAlready: 'Já foi feita ou ordenada uma recontagem. Consulte o resultado nas impugnações da votação.',
  CouldNotChangeOutcome:
    'Os votos afetados não chegam para mudar o resultado nem para anular a votação. Verifique o número ou peça uma recontagem.',
  NoSuchDispute:
    'Não foi possível encontrar esta impugnação. Pode ter sido apensada a outra. Consulte a lista de impugnações.',
  NotTheDisputant: 'Só a pessoa que apresentou a impugnação a pode corrigir. Fale com ela.',
  HeardAlready: 'Um árbitro já deu parecer, pelo que a impugnação já não pode ser corrigida. Aguarde a decisão.',
  NotAnArbiter: 'Só os árbitros em funções sorteados para esta impugnação podem fazer isto. Aguarde a decisão.',
  OpinionGivenAlready: 'Já deu este parecer. Pode alterá-lo até haver decisão.',
  DisputeSettled:
    'Esta impugnação não admite este passo. Pode ter sido decidida, ou o prazo terminou. Atualize a página para ver a situação.',
  NotPassed:
    'Esta proposta só pode entrar em vigor depois de certificada a sua aprovação. Atualize a página para ver a situação.',
  AwaitsAnother: 'Esta proposta depende de outra que ainda não entrou em vigor. Aguarde o desfecho dessa proposta.',
  AlreadyConcluded: 'Esta proposta já foi concluída. Atualize a página para ver a situação.',
  NoSuchClause: 'O protocolo em vigor não tem essa cláusula. Escolha uma do texto atual.',
  SuspendedBefore:
    'Esta cláusula já foi suspensa. Cada guardião pode fazê-lo uma vez, até 72 horas no total. Para mais, proponha uma votação.',
  SuspensionTooLong:
    'A suspensão terminaria no passado ou duraria demasiado. Escolha um fim até 72 horas após o início da primeira suspensão.',
  DelegationOff: 'Os estatutos não permitem delegar o voto. Vote pessoalmente ou proponha alterar as regras.',
  NoSuchTopic: 'Este tema não consta dos estatutos. Escolha um dos previstos ou não indique nenhum.',
  OwnDelegate: 'Não pode delegar o voto em si. Escolha outro membro ou vote pessoalmente.',
  DelegateNoMember: 'Só pode delegar num membro ativo. Escolha outra pessoa.',
  SameDelegation: 'Já delegou o seu voto nesta pessoa. Não precisa de fazer mais nada.',
  NoDelegation: 'A delegação que pretende revogar não existe. Atualize a página para ver a situação.',
  NoSuchAmendment: 'Esta proposta não tem essa emenda. Verifique a ligação ou procure na lista.',
  AmendmentOutdated: 'O texto mudou desde que a emenda foi escrita. Leia o texto atual e veja se ainda é necessária.',
  AmendmentSettled: 'Esta emenda já teve resposta ou foi retirada. Atualize a página para ver a situação.',
  NotTheAmender: 'Só a pessoa que sugeriu esta emenda a pode retirar. Fale com ela.',
  NoSuchComment: 'Esta proposta não tem esse comentário. Verifique a ligação ou procure na lista.',
  NotTheAuthor: 'Só a pessoa que escreveu o comentário pode fazer isto. Fale com ela.',
  CommentIsWithdrawn: 'Este comentário foi retirado pelo autor. Se necessário, escreva um novo.',
  CommentIsHidden:
    'Um administrador ocultou este comentário, pelo que não pode ser alterado. O autor pode recorrer uma vez.',
  CommentNotHidden: 'Este comentário não está oculto. Não é preciso recorrer.',
  AppealedAlready: 'Já recorreu, e só o pode fazer uma vez. Veja o resultado no comentário.',
  NoAppeal: 'Não há nenhum recurso pendente sobre este comentário. Atualize a página para ver a situação.',
  RestoredOnAppeal:
    'Este comentário foi reposto após recurso e fica visível enquanto o texto não mudar. Pode responder-lhe.',
  NotImpartial:
    'Não pode moderar este comentário: escreveu-o, ocultou-o ou a proposta diz-lhe respeito. Peça a outro administrador.',
  TooManyComments:
    'Atingiu o limite de 100 comentários nesta proposta, incluindo os retirados. Edite um comentário anterior.',
  TooManyAmendments: 'Atingiu o limite de dez emendas a este texto. Escreva um comentário ou aguarde uma nova versão.',
  SponsoredAlready: 'Já subscreveu este texto. Não precisa de fazer mais nada.',
  NoSponsorship: 'Não subscreveu o texto atual. Não há nada para retirar.',
  ProposerIsMember:
    'Não pode assumir a proposta enquanto o proponente for membro. Sugira uma emenda ou apresente a sua própria proposta.',
  SponsorsFirst: 'Na primeira semana, só os subscritores podem assumir esta proposta. Tente depois desse prazo.',
  UndertakingsListedAlready:
    'Os assuntos pendentes deste antigo membro já foram listados. O serviço trata disto automaticamente. Não precisa de fazer nada.',
  CanvassIncomplete:
    'O apuramento ainda não pode terminar. ' +
    'Confirme que os boletins coincidem com as descargas em todas as mesas e que não há correções nem reclamações pendentes.',
  NoSuchClaim: 'Esta pessoa não tem voto provisório nesta votação. Consulte a lista de reclamações.',
  ClaimIsSettled:
    'A reclamação está decidida, ou já deu a mesma resposta. É preciso o acordo de dois administradores. ' +
    'Atualize a página para ver a situação.',
  OwnMark: 'Não pode fazer nem anular a descarga do seu próprio voto. Peça a outros dois membros da mesa.',
  NotMarked: 'Não há descarga do voto desta pessoa nesta mesa. Verifique o nome e a mesa de voto.',
  MarksStand:
    'As urnas fecharam e as descargas já não podem ser anuladas. ' +
    'Quem perdeu o voto por engano pode impugnar o resultado depois de certificado.',
  NoObjections:
    'Os estatutos não preveem prazo de reclamação do caderno eleitoral. Pode fixar a proposta sem este passo.',
  RollLiesOpen:
    'O caderno eleitoral já foi posto em consulta. Fixe a proposta quando as reclamações estiverem resolvidas.',
  RollNotLaidOpen:
    'O caderno eleitoral ainda não está, ou já não está, em consulta. Informe-se junto de um administrador.',
  ObjectionsOpen:
    'O prazo de reclamação do caderno eleitoral ainda decorre, ou há reclamações por decidir. Aguarde antes de fixar a proposta.',
  ObjectedAlready: 'Já existe a mesma reclamação sobre esta pessoa. Veja o resultado na lista de reclamações.',
  TooManyObjections:
    'Foi atingido o limite de 20 reclamações por membro ou de 5000 no total. Comunique outros erros a um administrador.',
  NoSuchObjection: 'Não foi possível encontrar esta reclamação. Verifique a ligação ou procure na lista.',
  ObjectionIsSettled:
    'A reclamação está decidida, ou já deu a mesma resposta. É preciso o acordo de dois administradores. ' +
    'Atualize a página para ver a situação.',
  NoPaperVote:
    'Esta votação não admite boletins em papel, porque não foi fixado prazo para os contar. Peça aos membros que votem online.',
  OfficerIsParty:
    'Uma pessoa indicada não pode integrar a mesa. Escolha outros membros, sem se incluir, que não sejam árbitros nem parte interessada.',
  OfficersStay:
    'Os membros da mesa não podem ser substituídos depois de a votação começar. Só pode completar a mesa até voltar a ter dois.',
  NoSuchStation: 'Esta votação não tem essa mesa de voto. Verifique o nome ou peça a dois administradores que a abram.',
  NotAnOfficer: 'Não faz parte desta mesa de voto. Peça a um dos membros da mesa.',
  CanvassOver:
    'O período para contar boletins e decidir reclamações terminou ou ainda não começou. Consulte os prazos da proposta.',
  InvalidFigures:
    'Estes números não correspondem à votação. Indique pelo menos um boletim e apenas opções válidas, sem as repetir.',
  BatchSettled:
    'Este maço, ou outro com a mesma digitalização, já foi confirmado. Se os números estiverem errados, corrija-o.',
  BatchNotAgreed: 'Este maço ainda não foi confirmado, pelo que não pode ser corrigido. Volte a introduzir os números.',
  SecondOfficerNeeded: 'Já fez este registo. Peça a outro membro da mesma mesa que o confirme.',
  MorePapersThanMarks:
    'Haveria mais boletins do que descargas. Volte a contar e retire ao acaso, sem os ler, os boletins a mais.',
  NoProvisionalBallots:
    'Esta votação não admite votos provisórios: é selada ou não tem prazo para os verificar. ' +
    'Se devia constar do caderno eleitoral, avise um administrador.',
  OnRollAlready: 'Não precisa de voto provisório: consta do caderno eleitoral ou já votou. Use o boletim normal.',
  PrivacyNotAllowed:
    'Os estatutos não permitem este grau de sigilo nesta votação. Escolha outro ou não indique nenhum.',
  CountsNotTold:
    'Estes números não são divulgados, pois poderiam revelar o voto de alguém. Consulte o resultado depois de certificado.',
  BallotsKeyNeeded:
    'Estes votos só podem ser lidos com a chave do serviço. Peça a quem o gere que a forneça ou a reponha de uma cópia de segurança.',
  KeyNotUsable:
    'Não é possível cifrar votos com esta chave. Crie um novo par de chaves X25519 e envie a chave pública.',
  KeyUsedBefore: 'Esta chave já foi entregue. Crie uma nova para cada votação, para manter o sigilo dos votos.',
  NotTheTrustee: 'Esta não é a sua chave para esta votação. Se é um dos depositários, use a chave que criou para ela.',
  KeyReleasedAlready: 'Já divulgou esta chave. Não precisa de fazer mais nada.',
  InvalidTrustees:
    'Estes depositários não são válidos. Só as votações seladas os têm, cada um com a sua chave. ' +
    'Exija pelo menos tantas chaves como os estatutos e nomeie um depositário a mais.',
  MembersOnly:
    'Só os membros ativos podem fazer isto, e em nome próprio. Se tem dúvidas sobre a sua situação, fale com um administrador.',
  GuardianRequired: 'Só um guardião, em nome próprio, pode fazer isto. Exponha o caso a um guardião.',
  NotTheProposer: 'Só a pessoa que apresenta a proposta pode fazer isto. Fale com ela.',
  OwnProposal: 'Na sua própria proposta, este passo cabe a outra pessoa. Para mudar o texto, reveja-o diretamente.',
  OwnCase:
    'Este assunto diz-lhe respeito, a si ou a uma entidade que representa. Peça a alguém não envolvido que trate dele.',
  ProposalExists: 'Esta proposta já existe. Abra-a na lista de propostas.',
  NoSuchProposal: 'Não foi possível encontrar esta proposta. Verifique a ligação ou procure na lista.',
  WrongPhase: 'Isto não é possível na fase atual da proposta. Volte a abri-la para ver o que pode fazer agora.',
  ClauseIdTwice: 'Duas cláusulas têm o mesmo identificador. Dê um diferente a cada uma.',
  TooManyNamed:
    'A proposta refere mais de 1000 entidades e materiais. Indique menos ou escreva uma cláusula que se aplique a todos.',
  OptionTwice: 'Duas opções têm o mesmo código. Dê um diferente a cada uma.',
  NeedsRebase:
    'A parte dos estatutos que a proposta afeta mudou entretanto. O proponente tem de atualizar primeiro o texto.',
  NoSuchCharterRevision: 'Essa versão dos estatutos ainda não existe. Baseie o texto na versão atual.',
  CharterRevisionRequired:
    'A proposta não indica em que versão dos estatutos se baseia. Leia os estatutos e indique a versão em writtenAgainst.',
  AnotherMatter: 'Uma proposta admitida não pode mudar de assunto. Mantenha o assunto ou crie uma nova proposta.',
  TextChanged: 'O texto mudou desde que o leu. Leia a versão atual e tente novamente.',
  TextUnchanged: 'Ainda não alterou nada. Edite o texto antes de o enviar.',
  NoRebaseNeeded: 'A proposta está a par dos estatutos atuais. Para mudar o texto, basta revê-lo.',
  ProtocolNotInForce:
    'Este protocolo não está em vigor ou não tem prazo a renovar. Consulte a lista de protocolos em vigor.',
  BarrierNotRaised: 'Essa barreira não existe ou já terminou. Consulte a lista de barreiras.',
  ClauseNotSuspended:
    'Esta cláusula não está suspensa, pelo que nada há a ratificar. Proponha antes uma alteração ao protocolo.',
  SunsetTooEarly: 'A medida terminaria antes de entrar em vigor. A proposta precisa de uma data de fim posterior.',
  NothingToCarryOut: 'Não há mais nada a executar. O serviço trata disto automaticamente. Não precisa de fazer nada.',
  RulesUnchanged: 'Estas regras são iguais às atuais. Altere pelo menos uma.',
  NoLongerWithdrawable:
    'A proposta já não pode ser retirada: foi fixada para votação ou está encerrada. Abra-a para ver a situação.',
  NotOnesOwn: 'Não pode retirar uma proposta que assumiu de outra pessoa. Pode revê-la ou deixá-la ir a votos.',
  ReadingTooShort:
    'A votação abriria antes do fim do prazo de leitura exigido pelos estatutos. Escolha um início posterior.',
  VotingTooShort: 'A votação seria mais curta do que os estatutos permitem. Escolha um fecho posterior.',
  VotingTooFar:
    'A votação abriria ou fecharia demasiado tarde. A leitura e a votação só podem exceder o mínimo em 30 dias cada. Antecipe as datas.',
  NotYetDue: 'Ainda é cedo: há um prazo ou um passo anterior por concluir. Tente depois disso.',
  RollNotSealed: 'O caderno eleitoral ainda não é definitivo. Tente pouco depois de a proposta ser fixada.',
  CannotBeRequired:
    'Esta proposta depende de outra que não existe ou já não pode entrar em vigor. Retire ou substitua essa condição.',
  RequiredInACircle: 'Estas propostas ficariam sempre à espera umas das outras. Retire uma das condições.',
  PresentAlready: 'Já registou a sua presença. Não precisa de fazer mais nada.',
  CameTooOften: 'Atingiu o limite de 100 entradas nesta sessão. Pode continuar a acompanhá-la sem registar presença.',
  NotPresent: 'A sua presença não está registada. Não precisa de registar a saída.',
  NoSuchSession: 'Esta sessão terminou, foi cancelada ou não existe. Consulte a lista de sessões.',
  SessionNotBegun: 'A sessão ainda não começou. Tente novamente à hora marcada.',
  SessionNotOpen: 'A sessão não está aberta. Se ainda não começou, abra-a primeiro.',
  SessionIsOpen: 'A sessão já está aberta. Pode encerrá-la, mas não cancelá-la.',
  MayNotConvene:
    'Não pode convocar nem dirigir esta sessão. As ordinárias cabem aos administradores e as de emergência a quem os estatutos indicam. ' +
    'Fale com um administrador.',
  NotTheConvener:
    'Só a pessoa que convocou esta sessão de emergência a pode cancelar ou encerrar mais cedo. Fale com ela.',
  InvalidSessionTime:
    'Estas datas não são possíveis. Escolha um início dentro de um ano e um fim até sete dias depois. ' +
    'Uma sessão de emergência começa no prazo de duas semanas e dura até um dia.',
  NoEmergencySessions:
    'Os estatutos não preveem sessões de emergência, ou esta sessão é ordinária. Recorra a uma sessão ou votação ordinária.',
  NoticeTooShort: 'Esta hora já passou ou não respeita a antecedência mínima. Escolha uma hora posterior.',
  EmergencyTooSoon:
    'Há outra sessão de emergência marcada, em curso ou demasiado recente. Escolha uma data posterior ou convoque uma sessão ordinária.',
  NothingToDecide: 'Uma sessão de emergência tem de ter algo para decidir. Junte uma proposta à ordem de trabalhos.',
  AgendaIsCalled:
    'A ordem de trabalhos de uma sessão de emergência não pode ser alterada. Leve os outros assuntos a outra sessão.',
  AgendaUnchanged: 'A ordem de trabalhos está igual. Não há nada para guardar.',
  NoSuchItem: 'Este ponto não consta da ordem de trabalhos. Atualize a página para ver a situação.',
  NotOnAgenda: 'Este texto não constava da convocatória da sessão de emergência. Submeta-o a votação ordinária.',
  VotedOnHere: 'Esta sessão já votou a proposta e só o pode fazer uma vez. Submeta-a a votação ordinária.',
  NotForEmergency:
    'Uma sessão de emergência só decide barreiras, mobilizações e novos protocolos temporários, por voto aberto e sem condições pendentes. ' +
    'Recorra a uma votação ordinária.',
  AwaitsRatification:
    'Já foram usados poderes de emergência neste assunto. Proponha primeiro a ratificação dessa decisão em votação ordinária.',
  NothingToRatify:
    'Esta não é uma decisão de emergência por ratificar. Verifique se escolheu a certa e se já foi ratificada.',
  VotingNotOpen: 'A votação ainda não abriu ou já fechou. Consulte as datas ou o resultado na proposta.',
  NotOnRoll:
    'O nome não consta do caderno eleitoral. ' +
    'Conta quem tinha direito de voto quando a proposta foi fixada e, numa emergência, estava presente. ' +
    'Se for engano, fale com um administrador.',
  VotesOnPaper:
    'Desta vez não pode votar online: a sua conta não estava confirmada quando a proposta foi fixada. ' +
    'Pergunte a um administrador como votar em papel.',
  VotesInOwnName: 'Não pode votar em nome de uma entidade. Vote em nome próprio.',
  SameChoice: 'Já votou desta forma e o seu voto está registado. Não precisa de fazer mais nada.',
  InvalidChoice:
    'Esta escolha não é válida. Vote sim, não ou abstenção. Se o boletim tiver opções, assinale-as ou ordene-as, sem repetir.',
  HasVotedOnPaper:
    'Já está registado um voto em papel neste nome. Se for engano, avise a mesa antes do fecho das urnas.',
  NotSealed:
    'O seu voto não foi cifrado para esta votação selada. Volte a votar na página da proposta, com o JavaScript ativado.',
  BallotNotTried: 'Um voto confidencial não pode ser simulado, pois isso poderia revelá-lo. Vote sem simulação.',
  BallotCastTooOften: 'Atingiu o limite de 1000 envios do voto nesta votação. Vale o último, a menos que o retire.',
  NoBallot: 'Não tem nenhum voto registado nesta votação. Não há nada para retirar.',
  NotCertified: 'A votação ainda não foi certificada. Tente quando houver resultado.',
  NotAnElection: 'Uma votação de sim ou não só se conta de uma forma. Peça a recontagem sem escolher um método.',
  RollDiffers:
    'O caderno eleitoral registado difere do que foi selado, pelo que não há comprovativo. Avise um auditor e quem gere o serviço.',
};
