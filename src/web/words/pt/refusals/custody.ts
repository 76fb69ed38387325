// The refusals of src/custody, in European Portuguese.
export const custody = {
  ReviewedAlready:
    'Os lotes existentes já foram verificados face a este protocolo. O serviço trata disto automaticamente. Não precisa de fazer nada.',
  NothingToPreview: 'Esta proposta não tem cláusulas para simular. Escolha uma que adote um protocolo.',
  TakingNotReserved:
    'Não foi possível reservar esta quantidade na quota do destinatário. Outra transferência pode tê-la usado. ' +
    'Veja quanto resta e tente novamente.',
  NothingToReserve:
    'Não há nenhuma reserva a fazer ou a concluir. O serviço trata disto automaticamente. Não precisa de fazer nada.',
  NotTheParty:
    'Não pode apresentar relatórios por esta entidade. Peça-o ao detentor ou a quem o representa nas transferências. Por entidades sem conta, é um fiel de armazém que o faz.',
  NothingToReport:
    'Esta cláusula não exige nenhum relatório à entidade. Verifique a entidade, o protocolo e a cláusula.',
  NothingToJudge:
    'Não há nenhum prazo a verificar neste lote. O serviço trata disto automaticamente. Não precisa de fazer nada.',
  MaterialAlreadyRegistered:
    'O catálogo já tem um material com este código. Use esse material ou escolha outro código.',
  NotClassified:
    'Um material tem de ter uma única classificação. Indique o código de seis dígitos, se for resíduo, ou a classe de produto, se não for.',
  NotACataloguer:
    'Só os fiéis de armazém e os administradores podem acrescentar materiais ao catálogo. Peça a um deles.',
  HoldingsListedAlready:
    'Os lotes desta pessoa já foram listados. O serviço trata disto automaticamente. Não precisa de fazer nada.',
  NotYourLot: 'Só pode renunciar a um lote seu, e em nome próprio. Verifique a quem pertence este lote.',
  NoSuchLot: 'Não foi possível encontrar este lote. Verifique a ligação ou procure na lista.',
  MayNotTakeIn:
    'Só pode registar lotes para si, como membro, ou para uma instalação que represente. Nos outros casos, peça a um fiel de armazém.',
  NothingThere: 'Um lote não pode estar vazio. Indique uma quantidade superior a zero.',
  PiecesAreWhole: 'As peças contam-se por inteiro. Indique um número inteiro ou escolha outra unidade.',
  MethodDoesNotFit:
    'O método não corresponde à unidade: a massa pesa-se e as peças contam-se. Altere um deles ou indique que é uma estimativa.',
  CannotHold:
    'Esta pessoa ou entidade não pode deter material. Escolha a comunidade, um membro ativo ou uma entidade registada.',
  NotTheCustodian:
    'Só o atual detentor do lote, ou quem o representa, pode fazer isto. Veja quem o detém e contacte-o.',
  NotTheOwner:
    'Não pode ceder a propriedade deste lote, porque pertence a outrem. Ofereça apenas a guarda ou devolva-o ao proprietário.',
  NotTheRecipient:
    'Só o destinatário, ou quem o representa, pode responder a esta oferta. Peça-lhe que a aceite ou recuse.',
  InAnotherName:
    'Está a agir por uma entidade a quem este passo não compete. Tente em nome próprio ou pela entidade em causa.',
  OfferedToItsHolder: 'O destinatário já detém este lote. Escolha outro.',
  HeldInTrust:
    'Este lote está guardado para um membro suspenso. Aguarde que a suspensão termine ou que a pessoa deixe de ser membro.',
  AlreadyOffered: 'Já existe uma oferta para este lote. Retire-a antes de fazer outra.',
  NoSuchOffer:
    'Esta oferta não está em aberto. Pode ter tido resposta, sido retirada ou expirado. Atualize a página para ver a situação.',
  OfferEndsInThePast: 'Este prazo já passou. Escolha uma data posterior.',
  OfferExpired: 'Esta oferta expirou. Peça ao detentor que volte a oferecer o lote.',
  CustodyHasMoved: 'O lote mudou de mãos depois da oferta. Peça uma nova oferta ao atual detentor.',
  DeniedByProtocol:
    'Um protocolo em vigor proíbe isto. Leia a cláusula para saber o que é permitido. Qualquer membro pode propor alterá-la.',
  DeniedByBarrier:
    'Uma barreira impede a saída deste material. Aguarde que termine. Qualquer membro pode propor levantá-la mais cedo.',
  MayNotConfirm:
    'Só um membro ativo pode confirmar uma transferência. Peça a um que tenha o cargo exigido pela cláusula.',
  OwnOffer: 'Não pode confirmar a sua própria oferta. Peça a outro membro.',
  ConfirmedAlready: 'Já confirmou esta transferência. Não precisa de fazer mais nada.',
  MayNotRequest: 'Não tem autorização para tratar de pedidos desta entidade. Peça a sua nomeação a um administrador.',
  HeldAlready: 'A sua entidade já detém este lote. Não precisa de o pedir.',
  NoSuchRequest: 'Não foi possível encontrar este pedido. Verifique a ligação ou procure na lista.',
  RequestSettled: 'Este pedido já não está em aberto. Atualize a página para ver a situação.',
  RequestBeingAnswered: 'Já foi feita uma oferta para este pedido. Responda-lhe ou retire-a primeiro.',
  RequestIsForAnother:
    'Este pedido refere-se a outro lote ou vem de outra entidade. Verifique o lote e o destinatário.',
  OnlyTheServiceLapses:
    'Este passo não pode ser dado manualmente nem antes do prazo. O serviço trata disto automaticamente. Não precisa de fazer nada.',
  LotIsEmpty: 'Já não resta nada deste lote. Veja na página dele o que lhe aconteceu e escolha outro.',
  LotIsPacked: 'Este lote está num contentor, que só se move inteiro. Retire-o primeiro do contentor.',
  NotEnoughInLot:
    'Segundo o registo, o lote tem menos do que isso. Verifique a quantidade. Se o registo estiver errado, corrija-o primeiro.',
  NothingWouldStay:
    'Isso é o lote inteiro, pelo que não há nada a separar. Indique uma quantidade menor ou use o lote como está.',
  LotsDoNotMix:
    'Estes lotes não podem ser juntos. O material, o proprietário, o detentor, o tipo de unidade e o modelo de custódia têm de ser iguais.',
  LoadBeforeCount: 'Esta carga tem data anterior à última contagem da pilha. Indique se foi incluída na contagem.',
  NotHappenedYet: 'Essa hora ainda não chegou. Indique quando aconteceu ou deixe a hora em branco.',
  MayNotAddPlace:
    'Não pode criar um local para esta entidade. Peça a um fiel de armazém, a um administrador ou a quem a represente.',
  NoSuchPlace: 'Esse local não existe. Escolha um da lista ou crie-o primeiro.',
};
