// A town’s register: importing it, confirming it, and the letters to the people on it.
import type { Words } from '../en/index.ts';
import { columns } from './columns.ts';
import { count, feminine, first, masculine } from './grammar.ts';

const people = (shown: string, n: number): string => `${shown} ${count(n, 'pessoa', 'pessoas')}`;
const letters = (shown: string, n: number): string => `${shown} ${count(n, 'carta', 'cartas')}`;

export const register: Words['register'] = {
  title: 'Lista de residentes',
  back: 'Voltar aos membros',
  start: ['Importe', 'a lista de residentes.'],
  what: 'Quem constar da lista passa a ser membro, com direito de voto. Primeiro vê o que mudaria. Depois, outros administradores confirmam.',
  stewardsOnly: 'Só os administradores podem importar uma lista de residentes.',
  file: 'Ficheiro com a lista',
  fileHint:
    'Do programa da autarquia ou de uma folha de cálculo, em CSV ou Excel (.xlsx). Precisa de um número e de um nome por pessoa.',
  columns: {
    ...columns,
    meanings: {
      number: 'Número da pessoa',
      name: 'Nome completo',
      firstName: 'Nome próprio',
      lastName: 'Apelido',
      member: 'Ligação a um membro existente',
    },
  },
  whose: 'Quem consta deste ficheiro?',
  everybody: 'Todos os residentes. Os membros que não constarem são removidos.',
  some: 'Só algumas pessoas. Ninguém é removido.',
  look: 'Ver o conteúdo',
  example: {
    caption: 'Por exemplo',
    rows: [
      ['Número', 'Apelido', 'Nome próprio'],
      ['04711', 'Matos', 'Inês'],
      ['04712', 'Sousa', 'Rui'],
    ],
  },

  mend: (shown, n) => `Há ${shown} ${count(n, 'linha', 'linhas')} a corrigir`,
  mendHow: 'Nada foi importado. Corrija estas linhas no ficheiro e volte a escolhê-lo.',
  moreFaults: (n) => `Há mais ${n}, que verá depois de corrigir estas.`,
  line: (n) => `Linha ${n}`,
  faults: {
    'no-number': () => 'Falta o número. Acrescente-o, ou apague a linha se não for de ninguém.',
    'no-name': () => 'Falta o nome. Acrescente-o, ou apague a linha se não for de ninguém.',
    'too-long': () => 'O número ou o nome tem mais de 100 caracteres. Abrevie-o.',
    duplicate: ({ sameAs }) =>
      `Este número também está na linha ${sameAs}, talvez escrito de outra forma. Cada pessoa só pode constar uma vez.`,
    'spoiled-number': ({ text }) =>
      `A folha de cálculo transformou o número em «${text}». Formate a coluna como texto e volte a escrevê-lo.`,
    'not-utf-8': () => 'Algumas letras do nome estão ilegíveis. Volte a guardar o ficheiro como «CSV UTF-8».',
    malformed: () =>
      'A linha tem mais colunas do que o cabeçalho, ou aspas por fechar. Se um nome tiver uma vírgula, ponha-o entre aspas.',
    'not-csv': () =>
      'Só é possível ler ficheiros CSV e .xlsx. Se for .ods ou .xls, abra-o, escolha «Guardar como» e depois «Excel (.xlsx)», sem palavra-passe.',
    'too-large': () =>
      'A tabela tem mais de 500 colunas, ou o livro descompactado tem mais de 64 MiB ou cinco milhões de células. Copie as colunas necessárias para um novo ficheiro.',
    namesake: () => 'Já há um membro com este nome.',
    'no-such-member': () => 'A coluna «member» indica alguém que não é membro. Deixe-a em branco.',
  },
  empty: 'O ficheiro não tem ninguém. Por baixo do cabeçalho, tem de haver uma linha por pessoa.',

  whoIsWho: ['São', 'as mesmas pessoas?'],
  whoHow: 'Têm o nome de alguém que já é membro. Ninguém deve ter dois votos.',
  onRegister: (name, line) => `${name}, na linha ${line}`,
  same: (name) => `É ${name}, que já é membro`,
  another: 'É outra pessoa',
  goOn: 'Continuar',

  nobodyNew: ['Esta lista', 'não altera nada.'],
  nobodyNewWhy: 'Todas as pessoas do ficheiro já são membros, com o mesmo nome.',
  says: (shown, n) =>
    n === 0
      ? ['Não há ninguém novo', 'nesta lista.']
      : [people(shown, n), count(n, 'passa a ser membro.', 'passam a ser membros.')],
  known: (shown, n) => `${people(shown, n)} do ficheiro já ${count(n, 'é membro', 'são membros')}.`,
  new: (n) => `Novos: ${n}`,
  renamed: (n) => `Com outro nome: ${n}`,
  becomes: (from, to) => [`${from} passa a`, to],
  missing: (n) => `Já não constam da lista: ${n}`,
  missingHow:
    'São removidos duas semanas depois de a lista produzir efeitos. Até lá, os próprios ou um administrador podem impedi-lo.',
  former: (n) => `Antigos membros: ${n}`,
  formerHow: 'Constam do ficheiro, mas deixaram de ser membros. A lista não altera isso.',
  numbers: (n) => `Membros que passam a ser identificados pelo número: ${n}`,
  moreNames: (n) => `e mais ${n}`,
  next: 'Mais nomes',
  votes: 'Requisitos das votações',
  now: 'Agora',
  afterwards: 'Depois',
  members: 'Membros',
  quorum: 'Têm de votar a favor ou contra',
  tooFewOnline: (shown, n) =>
    `Para já, só ${people(shown, n)} ${count(n, 'pode', 'podem')} votar online. ` +
    'Não haverá quórum até mais pessoas receberem a carta ou votarem em papel. Envie as cartas quanto antes.',
  ask: 'Pedir confirmação aos outros administradores',
  saved: 'A lista está guardada',
  savedHow: 'As páginas precisam de um momento para a mostrar. Não precisa de enviar nada de novo.',
  toSaved: 'Ver o ponto da situação',
  skipped: (shown, n) =>
    `${shown} ${count(n, 'linha do ficheiro foi ignorada', 'linhas do ficheiro foram ignoradas')} devido a uma coluna como a situação ou a data de saída.`,
  askHow: 'Nada muda até confirmarem.',
  otherFile: 'Escolher outro ficheiro',

  waits: ['Esta lista', 'aguarda confirmação.'],
  bringer: (name, n) =>
    `Foi importada por ${name}. Falta a confirmação de mais ${masculine(n)} ${count(n, 'administrador', 'administradores')}.`,
  tooFewStewards: 'São precisos três administradores, e há menos. Proponha primeiro a eleição de mais um.',
  confirmed: ['Esta lista', 'está confirmada.'],
  entersAt: (when) => `Produz efeitos a partir de ${when}. Até lá, qualquer administrador a pode rejeitar.`,
  confirm: 'Confirmar esta lista',
  done: 'Já confirmou.',
  reject: 'Rejeitar',
  rejectReason: 'Porquê? Todos os membros podem ler o motivo.',
  takeBack: 'Retirar',
  over: ['Esta lista', 'já foi tratada.'],
  overWhy: 'Já produziu efeitos ou foi rejeitada.',

  fromPeople: 'Importar a lista de residentes',
  fromPeopleHow: 'Existe uma lista de quem cá vive? Então não é preciso convidar as pessoas uma a uma.',
  toLetters: 'Imprimir cartas para quem ainda não pode votar online',

  letters: {
    title: 'Cartas',
    waiting: (shown, n) =>
      n === 0
        ? ['Todos', 'podem votar online.']
        : [people(shown, n), `ainda não ${count(n, 'pode', 'podem')} votar online.`],
    how: 'Cada pessoa recebe uma carta com um código para entrar no telemóvel, depois de outro administrador confirmar quem é. Em papel, já pode votar.',
    contact: 'Quem podem as pessoas contactar?',
    contactHint: 'Aparece em todas as cartas: um nome e um telefone ou balcão de atendimento.',
    make: (shown, n) => `Criar ${letters(shown, n)}`,
    made: (shown, n) => `Tem ${letters(shown, n)} ainda sem resposta`,
    again: 'Voltar a imprimir',
    byOthers: (shown, n) => `Há ${letters(shown, n)} de outros administradores ainda sem resposta.`,
    claimed: (shown, n) => `${people(shown, n)} já ${count(n, 'usou', 'usaram')} o código`,
    confirmThem: 'Ver quem falta confirmar',
    ready: (shown, n) => [letters(shown, n), `${count(n, 'pronta', 'prontas')} a imprimir.`],
    print: 'Imprima esta página: cada carta sai numa folha, sem este texto.',
    hereAlone:
      'O endereço deste serviço ainda só funciona neste computador. Quem o gere pode dar-lhe um endereço público, com a opção --public-url.',
    secret: 'Quem tiver a carta pode usar o código. Ponha cada uma num envelope.',
    back: 'Voltar às cartas',
  },
  letter: {
    subject: (community) => ['O seu voto em', community],
    why: (community) =>
      `Consta da lista de residentes e, por isso, é membro de ${community}. Com esta carta, pode votar no telemóvel ou no computador.`,
    scan: 'Aponte a câmara do telemóvel para este código.',
    orOpen: 'Ou abra este endereço',
    andType: 'e introduza este código:',
    afterwards: 'Verá então um número curto. Comunique-o ao contacto indicado abaixo, para confirmar a sua identidade.',
    until: (day) => `O código é pessoal e pode ser usado até ${day}.`,
    paper: 'Prefere votar em papel? Então não precisa de fazer nada agora.',
    questions: 'Dúvidas?',
    qr: 'O endereço com o seu código, em formato QR',
  },
  claim: {
    title: 'A sua carta',
    headline: (community) => ['Participe nas votações de', `${community}.`],
    how: 'Introduza o código que recebeu por carta.',
    accountFirst: 'Inicie sessão antes de usar o código.',
    code: 'Código da carta',
    codeHint: 'Dezasseis letras e algarismos, como K7QF-2MXR-9TPA-H3WD',
    act: 'Continuar',
    almost: (name) => [`${name},`, 'só falta um passo.'],
    tell: 'Comunique este número ao contacto indicado na carta:',
    why: 'Quando a sua identidade for confirmada, fica com sessão iniciada neste dispositivo.',
    look: 'Já tenho acesso?',
    isIn: (name) => ['Tem sessão iniciada como', `${name}.`],
    canVote: 'Já pode participar neste dispositivo. Indique um e-mail para poder voltar a entrar se o perder.',
    addAddress: 'Indicar um e-mail',
    notYours: 'A carta é para outra pessoa?',
    haveLetter: 'Recebeu uma carta com um código?',
    enterCode: 'Introduzir o código',
    forAnother:
      'Peça-lhe que use o dispositivo dela. Antes de terminar a sessão, confirme que tem como voltar a entrar: cada carta só serve uma vez.',
  },
  recognise: {
    title: 'Quem é?',
    headline: (n) => [
      n === 0 ? 'Ninguém aguarda' : `${people(first(feminine(n)), n)} ${count(n, 'aguarda', 'aguardam')}`,
      'confirmação de identidade.',
    ],
    how: 'Usaram o código de uma carta ou de um administrador. Pergunte-lhes, em pessoa ou por telefone, que número têm no ecrã. Se coincidir, confirme.',
    number: 'Número no ecrã',
    confirm: (name) => `Sim, é ${name}`,
    done: (name) => `Confirmou a identidade de ${name}, que já pode participar no próprio dispositivo.`,
    own: 'Como o código foi criado por si, tem de ser outro administrador a confirmar.',
    wrong: 'É outra pessoa. Cancelar',
    lost: (n) => `${first(masculine(n))} ${count(n, 'membro perdeu', 'membros perderam')} todos os dispositivos`,
  },
};
