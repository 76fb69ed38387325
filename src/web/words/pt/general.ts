// The frame of pages, and what every page may say.
import type { Words } from '../en/index.ts';
import { count, within } from './grammar.ts';

export const frame: Words['frame'] = {
  skip: 'Saltar para o conteúdo',
  pages: 'Páginas',
  today: 'Hoje',
  decisions: 'Decisões',
  materials: 'Materiais',
  defence: 'Defesa',
  people: 'Pessoas',
  more: 'Mais',
  signIn: 'Entrar',
  me: 'A minha página',
  now: 'Agora',
  live: (entry) => `em direto, entrada ${entry}`,
  history: 'Histórico',
  readPast: 'Consultar o passado',
  anyMoment: 'Ou escolha qualquer momento',
  read: 'Consultar',
  close: 'Fechar',
  reading: 'Está a consultar',
  before: (title) => `Antes: ${title}`,
  after: (title) => `Depois: ${title}`,
  backToNow: 'Voltar ao presente',
  news: (n) => `Novidades: ${n}. Mostrar`,
  layer: { community: 'Pessoas', governance: 'Votações', custody: 'Material', defence: 'Defesa' },
};

const TIME_UNITS = { days: 'dia', hours: 'hora', minutes: 'minuto', seconds: 'segundo' };

export const NO_TIME = '0 minutos';

export const time: Words['time'] = {
  today: (clock) => `hoje, ${clock}`,
  tomorrow: (clock) => `amanhã, ${clock}`,
  yesterday: (clock) => `ontem, ${clock}`,
  clock: ({ days, hours, minutes }) => {
    if (days > 0) return [String(days), `${count(days, 'dia', 'dias')}${hours > 0 ? `, ${hours} h` : ''}`];
    if (hours > 0) return [String(hours), `${count(hours, 'hora', 'horas')}${minutes > 0 ? `, ${minutes} min` : ''}`];
    return [String(minutes), count(minutes, 'minuto', 'minutos')];
  },
  left: (left) => `${within(left).startsWith('1 ') ? 'falta' : 'faltam'} ${within(left)}`,
  lasting: (parts) => parts.map(([n, unit]) => `${n} ${TIME_UNITS[unit]}${count(n, '', 's')}`).join(' e ') || NO_TIME,
};

export const units: Words['units'] = {
  KGM: (n) => `${n} kg`,
  TNE: (n, many) => `${n} ${many ? 'toneladas' : 'tonelada'}`,
  GRM: (n) => `${n} g`,
  LTR: (n, many) => `${n} ${many ? 'litros' : 'litro'}`,
  MTQ: (n) => `${n} m³`,
  H87: (n, many) => `${n} ${many ? 'unidades' : 'unidade'}`,
};

export const people: Words['people'] = {
  said: (text) => `«${text}»`,
  somebody: 'alguém',
  member: 'um membro',
  allOfUs: 'todos nós',
  you: 'si',
};

export const refused: Words['refused'] = {
  title: (status) => (status === 404 ? 'Página não encontrada' : status >= 500 ? 'Algo correu mal' : 'Não é possível'),
  earliestLastDay: (day) =>
    `Se a votação for marcada hoje, o último dia não pode ser antes de ${day}. Conte com mais alguns dias.`,
  nothingHere: 'O endereço pode estar mal escrito, ou não tem acesso a esta página.',
  members: 'Esta página é reservada aos membros',
  signInFirst: 'Inicie sessão para continuar',
  ended: 'A sua sessão terminou',
  kept: 'O que escreveu está guardado abaixo. Inicie sessão noutro separador e volte a enviar.',
  again: 'Enviar de novo',
  typed: 'O que escreveu',
  toToday: 'Ir para a página de hoje',
  mend: (n) => count(n, 'Há um erro a corrigir', `Há ${n} erros a corrigir`),
  failed: 'O erro foi nosso. Nada ficou registado. Tente de novo daqui a pouco.',
  onRecord: 'Esta recusa ficou registada.',
};

export const faults: Words['faults'] = {
  amount: 'Indique um número, por exemplo 12,5.',
  missing: 'Preencha este campo.',
  isLength: 'O texto é demasiado curto ou demasiado longo.',
  catalogued: 'Este nome já está no catálogo. Escolha esse material ou use outro nome.',
  hazardIsMarked:
    'Este código é de um resíduo perigoso. Acrescente o * no fim ou escolha o código do resíduo não perigoso.',
  maxLength: 'O texto é demasiado longo.',
  agendaItems: 'Indique no máximo 100 pontos, um por linha, cada um com 500 caracteres no máximo.',
  matches: 'O formato não está correto.',
  isIn: 'Escolha uma das opções.',
  arrayMinSize: 'Escolha mais opções.',
  arrayMaxSize: 'Escolha menos opções.',
  ticked: 'Assinale pelo menos uma opção.',
  sharesGiven: 'Atribua uma parte a pelo menos um bairro ou uma finalidade.',
  sharesInPercent: 'Indique cada parte em percentagem, com duas casas decimais no máximo, por exemplo 12,5.',
  sharesNamed: 'Dê um nome, em letras latinas ou algarismos, a cada finalidade que tenha uma parte.',
  sharesShort: 'O nome de uma finalidade pode ter no máximo 50 caracteres.',
  sharesDistinct: 'Há uma finalidade repetida. Deixe-a só numa linha.',
  sharesFit: 'As partes somam mais de 100%. Reduza pelo menos uma.',
  isInt: 'Indique um número inteiro.',
  isInOrder: 'Escolha a data e a hora.',
  isDay: 'Escolha um dia.',
  noMaterial: 'Indique pelo menos um material. Sem isso, nada seria aplicado.',
  noRule: 'Adicione uma regra. Sem isso, nada seria aplicado.',
  noResponse: 'Indique um número de recusas, assinale uma função, ou ambos.',
  candidateTwice: 'Esta pessoa já é candidata. Escolha outra ou remova esta opção.',
  isLasting: 'Escolha uma duração entre um minuto e 366 dias.',
  isPhoneNumber: 'Indique um número de telefone em algarismos, como 112 ou +351 21 000 0000.',
  isEmail: 'Use o formato nome@example.org.',
  share: 'Escreva uma fração ou percentagem, como 1/3 ou 40%.',
  shareAboveZero: 'Escreva mais de 0%.',
  halfAtMost: 'Escreva 50% ou menos.',
  halfAtLeast: 'Escreva 50% ou mais, para que uma minoria não vença a maioria.',
  moreThanAll: 'Nada obtém mais de 100%. Escolha «pelo menos».',
  topics: 'Escreva cada tema com letras latinas ou algarismos.',
  privacyClash:
    'Se os votos forem normalmente selados ou secretos, uma reviravolta não pode prolongar a votação, e os votos secretos não se delegam. Desative primeiro essas regras, ou mantenha os votos abertos.',
  emergencyClash:
    'Uma sessão de emergência precisa de uma maioria superior à ordinária. Aumente primeiro essa, ou mantenha a ordinária mais baixa.',
  admissionClash:
    'Uma adesão não pode exigir mais administradores do que o mínimo de titulares. Altere primeiro a outra regra.',
  ratifyingClash:
    'Uma decisão de emergência terminaria antes de poder ser ratificada. Encurte as votações ordinárias, ou prolongue as decisões de emergência.',
  other: 'Verifique este campo.',
};

export const readable: Words['readable'] = {
  data: 'Dados do serviço',
  from: (entry) => `Situação na entrada ${entry} do registo.`,
  nothing: 'Ainda não há nada aqui.',
  next: 'Mais',
  yes: 'sim',
  no: 'não',
  api: 'A referência da API explica o que se pode fazer aqui.',
  spreadsheet: 'Descarregar como folha de cálculo',
};

export const example: Words['example'] = {
  title: 'Isto é um exemplo.',
  be: 'Nada aqui é real. Escolha uma pessoa e experimente:',
  skip: 'Saltar para o próximo prazo',
  parts: {
    steward: 'administração',
    member: 'membro',
    keeper: 'fiel de armazém',
    guardian: 'guardião',
    arbiter: 'árbitro',
    chronicler: 'cronista',
    outsider: 'de fora',
    visitor: 'Visitante',
  },
};
