// The refusals of src/community, in European Portuguese.
export const community = {
  TooManyAddresses: 'Já indicou cinco endereços num dia, que é o limite. Tente novamente amanhã.',
  NothingToConfirm:
    'Não há nenhum endereço por confirmar. Os códigos valem sete dias. Volte a indicar o endereço para receber outro.',
  WrongCode: 'Este não é o código que lhe enviámos. Veja a mensagem mais recente ou peça um novo código.',
  NoContact: 'Não temos nenhum endereço seu. Não há nada para remover.',
  NotOnesSignIn: 'Não pode gerir o acesso de outra pessoa. Peça-lhe que o faça ela própria.',
  SignInLinkNotValid:
    'Esta ligação está incompleta ou não é válida aqui. Volte a abri-la a partir da mensagem original ou peça outra.',
  SignInLinkExpired: 'Esta ligação expirou. Peça uma nova.',
  SignInLinkUsed: 'Esta ligação já foi usada e só funciona uma vez. Peça uma nova.',
  NotSignedIn: 'A sessão nesse navegador já terminou. Não precisa de fazer mais nada.',
  InvalidRegister:
    'O registo contém erros e não foi importado. Envie um ficheiro CSV em que cada pessoa apareça uma vez, com número e nome.',
  EmptyRegister: 'O ficheiro não contém nenhuma pessoa. Envie um com uma linha por pessoa, por baixo dos cabeçalhos.',
  RegisterTooLarge:
    'O ficheiro é demasiado grande. O limite é de meio milhão de pessoas e 64 MiB. Retire as colunas ou linhas desnecessárias.',
  RegisterIncomplete: 'Só chegou parte do ficheiro e nada foi importado. Volte a enviá-lo.',
  NobodyNew:
    'Este registo nada altera: todos já são ou foram membros com o mesmo nome, e a importação não readmite antigos membros. ' +
    'Verifique se é o ficheiro certo.',
  ImportUnderWay: 'Há outra importação em curso. Confirme-a, rejeite-a ou aguarde que termine.',
  NoSuchImport:
    'Esta importação não aguarda decisão. Pode já ter sido confirmada ou rejeitada. Atualize a página para ver a situação.',
  OwnImport: 'Já enviou ou confirmou este registo. Peça a outro administrador que o confirme.',
  RegisterBeingEntered:
    'Ainda estão a ser importados membros. Aguarde o fim da importação, para que todos constem do caderno eleitoral.',
  PersonRequired:
    'Isto tem de ser feito por uma pessoa, em nome próprio. Use a sua conta, e não a do operador nem o nome de uma entidade.',
  CommunityAlreadyFounded: 'Já existe aqui uma comunidade. Peça um convite a um administrador.',
  CommunityNotFounded: 'Ainda não existe aqui nenhuma comunidade. Comece por fundar uma.',
  CommunityNotInForce:
    'A fundação da comunidade ainda não está concluída. Aguarde que todos os fundadores aceitem os estatutos.',
  CommunityInForceAlready: 'A fundação já está concluída. Um administrador pode convidar outras pessoas como membros.',
  InvalidRules:
    'Estas regras não funcionariam. Cada uma tem de permitir decidir uma votação e os prazos têm de respeitar os limites. ' +
    'Verifique os valores.',
  NoFoundersSeat:
    'Só os fundadores convidados podem aceitar os estatutos. Peça um convite a quem iniciou a comunidade.',
  CharterAlreadyAccepted: 'Já aceitou os estatutos. Não precisa de fazer mais nada.',
  FirstFounderOnly: 'Só quem iniciou a comunidade pode convidar fundadores. Peça-lhe que envie o convite.',
  SeatStillOffered:
    'Este convite ainda é válido ou o lugar de fundador não está livre. Aguarde que expire ou, se ninguém o usou, declare-o perdido.',
  StewardRequired: 'Só um administrador pode fazer isto. Peça ajuda a um deles.',
  InvitationNotValid:
    'Este convite não é válido. A ligação pode estar incompleta ou ter sido substituída. Volte a abri-la ou peça outra.',
  InvitationExpired: 'Este convite expirou. Peça um novo.',
  InvitationSpent: 'Este convite já foi usado. Se o usou, inicie sessão. Caso contrário, peça um novo.',
  InvitationRevoked: 'Este convite foi cancelado. Peça um novo a quem o enviou.',
  InvitationNotOpen:
    'Este convite não está em aberto. Pode já ter sido usado ou cancelado. Atualize a página para ver a situação.',
  InvitationNotAccepted: 'É preciso ter aceitado um convite. Peça um a um administrador e aceite-o primeiro.',
  AlreadyLinked:
    'A comunidade já conhece esta conta. Se o convite ou código for para outra pessoa, ela terá de usar a sua própria conta.',
  LinkingDelayed: 'Já aderiu, mas o seu acesso ainda está a ser preparado. Tente novamente daqui a pouco.',
  PersonNotLinked:
    'A comunidade não conhece esta pessoa. Verifique a sua escolha ou peça a um administrador que a convide.',
  NotOwnToken: 'Só pode criar um token para si. As outras pessoas podem criar o seu ou pedi-lo ao operador.',
  TokensFromElsewhere: 'Este serviço não emite tokens. Obtenha um no serviço de autenticação da comunidade.',
  NotAnApplicant:
    'Esta pessoa não tem nenhuma candidatura pendente. Pode já ter sido decidida. Atualize a página para ver a situação.',
  NamedAsRegistered:
    'Há um membro no registo com o mesmo nome. Se for a mesma pessoa, dê-lhe acesso à inscrição que já tem. ' +
    'Se não for, confirme que é outra pessoa.',
  AlreadyMember: 'Esta pessoa já se candidatou ou já aderiu. Não é precisa nova candidatura.',
  RoleNeedsDecision:
    'Na admissão só pode atribuir o cargo de fiel de armazém. Para outros cargos, proponha depois uma votação.',
  SupportedAdmission: 'Já aprovou esta candidatura. Os estatutos exigem também a aprovação de outro administrador.',
  RefusedBefore: 'Já recusou esta candidatura. O recurso cabe a outro administrador.',
  AppliedTooEarly:
    'Ainda é cedo para nova candidatura. Aguarde 30 dias após uma recusa ou um ano após uma expulsão. ' +
    'Se saiu durante uma suspensão, aguarde o fim desse prazo.',
  SuspendedAlready: 'Este membro já está suspenso. Aguarde o fim dessa suspensão antes de iniciar outra.',
  RecalledByVoteOnly:
    'Administradores, guardiões, árbitros e auditores não podem ser suspensos. Proponha antes uma votação para destituir este membro.',
  SuspensionLimit:
    'A suspensão terminaria no passado ou excederia o limite de 30 dias num ano. ' +
    'Escolha outra data ou proponha uma votação sobre a permanência do membro.',
  NoSuspensionMoved:
    'Esta suspensão não aguarda confirmação. Pode ter sido alterada, ou já passaram os três dias. Atualize a página para ver a situação.',
  AnotherSteward: 'Não pode confirmar o que iniciou. Peça a outro administrador.',
  RelinkingNotValid:
    'Este código está errado, já foi usado ou expirou. Compare-o com a ligação ou a carta. ' +
    'Se estiver certo, peça outro a um administrador.',
  RelinkingUnderWay:
    'Já foi confirmado um novo acesso para esta pessoa. Aguarde que fique ativo ou cancele-o primeiro.',
  NoRelinking:
    'Nenhum pedido de novo acesso aguarda este passo. Pode ter terminado, ou a pessoa ainda não introduziu o código. ' +
    'Atualize a página para ver a situação.',
  NotSuspended: 'Não há de momento nenhuma suspensão a levantar. Atualize a página para ver a situação.',
  NotTheirSuspension:
    'Só os administradores que impuseram esta suspensão a podem levantar mais cedo. Fale com um deles.',
  LetterNotNeeded:
    'Este membro já tem conta e não precisa de carta com código. Se não consegue entrar, reponha-lhe o acesso.',
  StrikingUnderWay:
    'Dois administradores já decidiram remover este membro. A remoção produz efeito após duas semanas, se ninguém a travar.',
  NoStriking:
    'Nenhum pedido de remoção aguarda este passo. Pode já ter sido confirmado ou cancelado. Atualize a página para ver a situação.',
  NothingToAppeal:
    'Não há decisão de que recorrer nem recurso por julgar. Numa suspensão, há sete dias para recorrer e mais sete para julgar. ' +
    'Atualize a página para ver a situação.',
  AppealedBefore: 'Já recorreu, e só o pode fazer uma vez. Consulte o resultado na sua página.',
  NotAJudge: 'Só os membros ativos sorteados para este recurso o podem julgar. Aguarde a decisão.',
  JudgedAlready: 'Já comunicou a sua decisão. Não precisa de fazer mais nada.',
  NotAMember: 'Esta pessoa não é um membro ativo. Verifique a situação na lista de membros.',
  RoleHeldAlready: 'Esta pessoa já exerce o cargo com o mesmo mandato. Escolha outra pessoa, cargo ou data de fim.',
  RoleNotHeld: 'Esta pessoa não exerce atualmente esse cargo. Verifique os cargos na lista de membros.',
  TermNotOver: 'O mandato ainda não terminou. Termina automaticamente na data prevista.',
  RoleMinimum:
    'Ficariam poucas pessoas num cargo de que a comunidade precisa. Proponha primeiro outra pessoa para o cargo.',
  NotInTheCatalogue:
    'Um material indicado não consta do catálogo. Verifique o código ou peça a um fiel de armazém ou administrador que o acrescente.',
  PartyNotRegistered:
    'Uma entidade indicada não está registada ou foi expulsa. ' +
    'Escolha uma entidade registada ou peça a um administrador que registe uma nova.',
  PartyRetired: 'Esta entidade foi retirada. Se afinal precisar dela, adicione-a de novo.',
  PartyInUse:
    'Esta entidade consta dos registos de material, de um protocolo ou de uma decisão, por isso não pode ser retirada. Pode corrigir o nome ou propor a sua exclusão.',
  PartyStillTied: 'Esta entidade ainda tem um representante ou uma afiliada. Remova-os primeiro na página da entidade.',
  NameUnchanged: 'O nome já é esse. Escreva o nome correto ou deixe-o como está.',
  NotYourName:
    'Quem tem conta corrige o próprio nome, e os administradores corrigem o dos membros sem conta. Peça a essa pessoa ou a um administrador.',
  AlliedAlready: 'Esta entidade já é aliada. Não é precisa nova votação.',
  OwnAffiliate: 'Uma entidade não pode ser associada de si própria. Escolha outra.',
  AffiliatedAlready: 'Estas duas entidades já estão associadas. Não precisa de fazer mais nada.',
  NotAffiliated: 'Estas duas entidades não estão associadas. Atualize a página para ver a situação.',
  NotRepresented: 'Esta pessoa não representa a entidade. Atualize a página para ver a situação.',
  InvalidTerm: 'O mandato terminaria no passado ou demasiado tarde. Escolha um dia nos próximos três anos.',
};
