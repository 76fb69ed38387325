// Paper votes, mistakes in the roll, and trustees.
import type { Words } from '../en/index.ts';

type Polling = Words['polling'];

const stations: Polling['stations'] = {
  title: 'Mesas de voto',
  phase: {
    notCalled: 'A votação ainda não foi marcada.',
    ahead: (when) => `As urnas abrem ${when}.`,
    voting: (until) => `As urnas estão abertas até ${until}.`,
    counting: (until) => `As urnas fecharam. Os boletins podem ser contados até ${until}.`,
    over: 'A votação e o apuramento terminaram.',
  },
  none: 'Esta votação não tem mesa de voto.',
  whoAdds: 'Os administradores podem criar uma para quem vota em papel.',
  officers: (names) => `Membros da mesa: ${names}`,
  onlyOfficers: 'Só eles podem fazer descargas e contar boletins aqui.',
  marked: (n) => `Descargas: ${n}`,
  counted: (n) => `Boletins contados: ${n}`,
  markAt: (station) => `Fazer descargas: ${station}`,
  countAt: (station) => `Contar boletins: ${station}`,
  proposed: (steward, officers) => `${steward} indicou ${officers} para a mesa.`,
  needsSecond: 'Falta o acordo de um segundo administrador que não faça parte desta mesa.',
  oneWaits: 'Uma mesa aguarda o acordo de um segundo administrador',
  agree: 'Concordar com esta mesa',
  change: 'Alterar os membros da mesa',
  add: {
    title: 'Criar uma mesa de voto',
    fields: {
      name: { label: 'Nome da mesa de voto', hint: 'O local onde se vota, por exemplo «Junta de freguesia».' },
      officers: {
        label: 'Membros da mesa',
        hint: 'Escolha pelo menos dois membros que possam iniciar sessão e, se possível, um suplente. Não se pode incluir a si, nem o proponente, árbitros ou pessoas visadas pela proposta.',
      },
    },
    consequence:
      'É preciso o acordo de um segundo administrador que não faça parte da mesa. Depois de a votação começar, os membros da mesa não podem ser substituídos.',
    submit: 'Indicar estes membros',
  },
  close: {
    title: 'Terminar o apuramento',
    fields: {},
    consequence:
      'O resultado é apurado a partir dos votos online e dos maços confirmados. Depois disso, nenhum maço pode ser corrigido.',
    submit: 'Terminar o apuramento agora',
  },
};

const search: Polling['search'] = {
  find: 'Procurar',
  nobody: (typed) => `Ninguém corresponde a «${typed}». Verifique a grafia ou tente parte do nome.`,
  tooMany: 'Pode haver mais pessoas do que as listadas. Escreva mais do nome.',
};

const desk: Polling['desk'] = {
  search: 'Nome ou número de registo',
  namesakes: 'Algumas destas pessoas têm o mesmo nome. Peça o número de registo.',
  replaces: 'Cada descarga exige dois membros da mesa. O boletim substitui então qualquer voto dado online.',
  mark: 'Votou',
  markAssisted: 'Votou com ajuda',
  strike: 'Anular a descarga',
  toConfirm: 'À sua espera',
  confirmHint: 'Confirme apenas o que viu. Até lá, nada muda.',
  confirm: { marked: 'Confirmar a descarga', struck: 'Confirmar a anulação' },
  statedBy: {
    marked: (officer) => `Descarga feita por ${officer}`,
    struck: (officer) => `${officer} diz que a descarga foi um engano`,
  },
  statedByYou: {
    marked: 'Fez a descarga. Falta a confirmação de outro membro da mesa.',
    struck: 'Pediu a anulação da descarga. Falta a confirmação de outro membro da mesa.',
  },
  markedAt: (when) => `Votou aqui: ${when}`,
  elsewhere: (station) => `Já votou na mesa ${station}. Não entregue boletim.`,
  'not-on-roll': 'Não consta do caderno eleitoral desta votação. Não entregue boletim.',
  officer: 'A descarga de um membro da mesa exige outros dois. Em alternativa, pode votar online.',
  latest: 'Últimas descargas',
};

const batches: Polling['batches'] = {
  left: (n) => `Boletins por confirmar: ${n}. Conte-os de uma vez ou em vários maços.`,
  first: 'Contar um maço',
  another: 'Contar outro maço',
  enteredBy: (name) => `${name} contou este maço. Conte-o também, sem perguntar pelos números.`,
  correctedBy: (name) => `${name} registou uma correção. Conte também o maço.`,
  enteredByYou: 'Registou a sua contagem. Falta a de outro membro da mesa.',
  differ: (names) => `As contagens de ${names} não coincidem. Cada um deve contar de novo.`,
  count: 'Contar este maço',
  countAgain: 'Contar de novo',
  correct: 'Corrigir este maço',
  total: 'Total de boletins',
  agreedBy: (names) => `Contado por ${names}.`,
  secret: 'A votação é secreta, pelo que só se mostra o resultado global.',
  scan: 'Transferir a digitalização',
  corrected: (when) => `Corrigido: ${when}.`,
  complete: 'Os boletins coincidem com as descargas desta mesa.',
  surplus:
    'Foram retirados boletins a mais, pelo que o apuramento fica aberto até ao fim do prazo. A diferença constará do certificado.',
};

const count: Polling['count'] = {
  title: (batch) => `Maço ${batch}`,
  correctionTitle: (batch) => `Corrigir o maço ${batch}`,
  how: (batch) => `Escreva «${batch}» no maço e conte-o sem ajuda. Um campo vazio vale 0.`,
  correctionHow: 'Conte de novo o maço inteiro. Se foi registado duas vezes, deixe todos os números em branco.',
  sort: 'Separe primeiro os boletins em montes com exatamente a mesma resposta.',
  pile: (n) => `Monte ${n}`,
  pileHint: {
    approval: 'Que opções estão assinaladas nestes boletins?',
    ranked: 'Como ordenam estes boletins as opções? 1 é a melhor.',
  },
  inPile: 'Boletins neste monte',
  morePiles: 'Acrescentar montes',
  noneTicked: 'Nenhuma opção assinalada',
  invalid: 'Nulos',
  invalidHint: 'Boletins inutilizados ou pouco claros.',
  drawn: 'Retirados sem ler',
  drawnHint: (marked) =>
    `Só se a urna tinha mais boletins do que descargas (${marked}). Retire ao acaso os que estão a mais antes de contar.`,
  reason: 'O que estava errado?',
  scan: 'Fotografia ou digitalização dos boletins',
  scanOpen: 'Um ficheiro, que os membros podem ver. Se outro membro da mesa juntar um primeiro, fica esse.',
  scanSecret:
    'A votação é secreta, pelo que só se guarda a impressão digital do ficheiro. Conserve o ficheiro para o caso de haver impugnação.',
  scanKept: 'Já foi junto um ficheiro. Escolha outro apenas para o substituir.',
  scanSettled: 'Outro membro da mesa já juntou a digitalização deste maço.',
  consequence: 'Estes números contam quando outro membro da mesa registar os mesmos.',
  submit: 'Registar a minha contagem',
};

const roll: Polling['roll'] = {
  title: 'Quem pode votar',
  stage: {
    unopened: 'Antes de a votação poder ser marcada, um administrador tem de pôr o caderno eleitoral em consulta.',
    open: (until) =>
      `Os membros podem consultar o caderno eleitoral e reclamar até ${until}. Depois disso, a votação pode ser marcada.`,
    deciding: (until) => `Os administradores têm até ${until} para decidir as reclamações. A votação espera por eles.`,
    checked: (until) =>
      `O caderno eleitoral foi verificado. Se a votação não for marcada até ${until}, tem de voltar a ser posto em consulta.`,
    fixed: 'O caderno eleitoral ficou definitivo quando a votação foi marcada.',
  },
  open: {
    title: 'Pôr o caderno eleitoral em consulta',
    fields: {},
    consequence:
      'Os membros podem então reclamar que falta alguém ou que alguém não tem direito de voto. Quem for admitido a partir de agora não vota nesta proposta.',
    submit: 'Pôr em consulta',
  },
  inspect: 'Consultar o caderno',
  seeObjections: (n) => `Ver as reclamações (${n})`,
  noObjections: 'Ninguém reclamou.',
  search: 'Procurar pelo nome',
  onRoll: 'Consta do caderno',
  notOnRoll: 'Não consta do caderno',
  youAreNot: 'O seu nome não consta do caderno eleitoral.',
  yours: 'Apresentou uma reclamação.',
  objectShort: 'Reclamar',
  object: {
    title: 'Reclamar do caderno eleitoral',
    fields: { grounds: { label: 'Porquê?', hint: 'Os membros podem ler o que escrever.' } },
    consequence:
      'Decidem dois administradores que não sejam parte interessada. Se não decidirem a tempo, o caderno fica como está.',
    submit: 'Enviar a reclamação',
  },
  says: {
    missing: (name) => `${name} devia constar do caderno`,
    'not-entitled': (name) => `${name} não devia constar do caderno`,
  },
  state: {
    open: 'Aguarda o acordo de dois administradores que não sejam parte interessada.',
    upheld: 'Deferida: o caderno foi corrigido.',
    rejected: 'Indeferida: o caderno fica como está.',
    undecided: 'Não foi decidida a tempo: o caderno fica como está.',
  },
  found: { upheld: (name) => `${name} defere-a:`, rejected: (name) => `${name} indefere-a:` },
  erased: '(apagado)',
  findAgain: 'Alterar a minha decisão',
  find: {
    title: 'Decidir esta reclamação',
    fields: {
      finding: { label: 'A sua decisão', options: { upheld: 'Deferir e corrigir o caderno', rejected: 'Indeferir' } },
      reason: { label: 'A sua razão', hint: 'Os membros podem lê-la.' },
    },
    consequence: 'A reclamação fica decidida quando dois administradores decidirem no mesmo sentido.',
    submit: 'Registar a minha decisão',
  },
};

const provisional: Polling['provisional'] = {
  title: 'Votos provisórios',
  how: 'Se acha que devia constar do caderno eleitoral, pode votar provisoriamente. O seu voto conta se dois administradores lhe derem razão.',
  notForYou:
    'Não pode votar provisoriamente aqui. Só o pode fazer quem falta no caderno eleitoral, enquanto decorre uma votação que o admita.',
  link: 'Votar provisoriamente',
  change: 'Alterar o meu voto provisório',
  claims: (n) => `Ver quem reclama o direito de voto (${n})`,
  grounds: 'Por que razão devia constar do caderno?',
  groundsHint: 'Os administradores leem isto. Enquanto decidem, não veem como votou.',
  submit: 'Enviar o meu voto provisório',
  state: {
    open: 'Votou provisoriamente. O voto conta se dois administradores deferirem a sua reclamação.',
    upheld: 'A sua reclamação foi deferida, pelo que o voto conta.',
    rejected: 'A sua reclamação foi indeferida, pelo que o voto não conta.',
    undecided: 'A sua reclamação não foi decidida a tempo, pelo que o voto não conta.',
  },
};

const trustees: Polling['trustees'] = {
  title: 'Depositários',
  optional:
    'Esta votação será selada. Com pelo menos três depositários, pode ser selada de modo que só eles, em conjunto, a abram. Caso contrário, o serviço abre-a no fecho.',
  required: (n) =>
    `Esta votação será selada, e só os depositários, em conjunto, a podem abrir. São precisos pelo menos ${n} antes de poder ser marcada.`,
  noOffers: 'Ainda ninguém entregou uma chave.',
  offered: (names) => `Chaves entregues por ${names}.`,
  makeAnother: 'Substituir a minha chave',
  threshold: (needed, all) => `São precisos ${needed} dos ${all} depositários para abrir os votos depois do fecho.`,
  keepYours: 'É um deles, por isso conserve o ficheiro da sua chave.',
  until: (deadline) => `Se não forem divulgadas chaves suficientes até ${deadline}, a votação fica sem efeito.`,
  released: 'Chave divulgada',
  needsScript:
    'As chaves são tratadas no seu navegador. Isso exige JavaScript, HTTPS e um navegador recente. Também pode usar a linha de comandos: biolithic trustee.',
  make: {
    title: 'Ser depositário',
    how: 'O seu navegador cria uma chave só para esta votação. Guarda-a até ao fecho e divulga-a então, para que os votos possam ser contados.',
    replaces: 'Substitui a chave que entregou antes.',
    first: '1. Guarde a sua chave',
    keep: 'Este ficheiro é a única cópia. Guarde-o onde o volte a encontrar e não o mostre a ninguém.',
    save: 'Guardar o ficheiro da chave',
    second: '2. Ofereça-se',
    saved: 'Guardei o ficheiro',
    submit: 'Entregar a minha chave',
  },
  release: {
    title: 'Divulgar a sua chave',
    how: 'A votação fechou. Os votos são contados assim que depositários suficientes divulgarem as suas chaves.',
    file: 'O ficheiro da sua chave',
    fileHint: (name) => `Guardou-o com o nome ${name}`,
    wrong: 'Esta não é a sua chave para esta votação, pelo que nada foi enviado. Escolha outro ficheiro.',
    consequence:
      'A sua chave fica registada, para que a contagem possa ser verificada. Não abre nenhuma outra votação.',
    submit: 'Divulgar a minha chave',
  },
};

const tasks: Polling['tasks'] = {
  station: (station, title) => `Faz parte da mesa ${station}, para «${title}»`,
  mark: 'Fazer descargas',
  count: 'Contar os boletins',
};

export const polling: Polling = { stations, search, desk, batches, count, roll, provisional, trustees, tasks };
