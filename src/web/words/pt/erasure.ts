// Downloading your data, and erasing a person's name and personal texts.
import type { Words } from '../en/index.ts';

export const erasure: Words['erasure'] = {
  title: 'Apagar o nome e os textos pessoais',
  ownTitle: 'Apagar o seu nome e os seus textos pessoais',
  download: 'Descarregar os seus dados',
  downloadHow: 'Guarde primeiro uma cópia. Depois do apagamento, já não poderá iniciar sessão.',
  goesTitle: 'O que é apagado',
  goes: [
    'O nome, nas listas, nas pesquisas e no histórico, também em datas passadas.',
    'O endereço de email e as cópias, guardadas neste serviço, dos emails que lhe foram dirigidos.',
    'Os comentários, as assinaturas de artigos e as declarações da pessoa em contestações, casos, incidentes e relatos.',
    'Todas as sessões, alertas e ligações de calendário. A conta nunca mais poderá ser usada aqui.',
  ],
  staysTitle: 'O que fica',
  stays: [
    'O que a pessoa fez e quando, sem o seu nome: cargos, votos, pesagens e entregas. Quem esteve presente pode ainda saber quem foi.',
    'Os textos escritos para a comunidade: propostas, histórias, fundamentos dos árbitros e notas sobre material.',
    'Qualquer menção do nome que alguém tenha escrito, e o que outros escreveram sobre a pessoa. Nos dados em bruto, o título de uma proposta antiga também pode conter o nome.',
    'Fotografias, gravações e outros ficheiros carregados. Um cronista pode retirar os que foram publicados.',
    'O material que pertence à pessoa. Convém entregá-lo antes.',
    'Para membros vindos de um registo, a ligação ao número do cartão.',
    'Emails já enviados, ficheiros descarregados, impressões e cópias de segurança antigas. Pergunte a quem gere o serviço durante quanto tempo estas são guardadas.',
  ],
  own: {
    leaving:
      'Deixa de ser membro e perde os seus cargos assim que fizer o pedido. Os votos que já deu continuam a contar.',
    how: 'Depois, um administrador faz o apagamento, que é definitivo. Até lá, pode retirar o pedido.',
    tick: 'Compreendo que vou sair da comunidade.',
    leaveAndAsk: 'Sair e pedir o apagamento',
    ask: 'Pedir o apagamento',
  },
  forOther: {
    how: 'Ainda nada é apagado. Outro administrador tem de verificar o pedido e executá-lo.',
    ask: 'Pedir a outro administrador que apague',
  },
  decide: {
    check:
      'Há alguma contestação ou algum caso em aberto? As declarações desta pessoa também seriam apagadas, por isso pode ser melhor esperar. Os números de telefone que introduziu nos planos de emergência também desaparecem.',
    tick: 'Compreendo que isto é definitivo.',
    erase: (name) => `Apagar de vez os dados de ${name}`,
    withdraw: 'Retirar o pedido',
    decline: 'Recusar o pedido',
  },
  status: {
    waiting: (day) => `Fez este pedido a ${day}. Está na lista de tarefas dos administradores.`,
    requested: (name, day) => `${name} pediu o apagamento dos seus dados a ${day}.`,
    requestedBy: (steward, day) => `${steward}, da administração, pediu este apagamento a ${day}.`,
    withdrawn: (day) => `O pedido foi retirado a ${day}.`,
    declined: (steward, day) => `${steward} encerrou o pedido a ${day}. Nada foi apagado.`,
    erasedBy: (steward, day) => `${steward} apagou o nome e os textos pessoais desta pessoa a ${day}.`,
    erased: (day) => `Quem gere o serviço apagou o nome e os textos pessoais desta pessoa a ${day}.`,
  },
  wasErased: 'O nome e os textos pessoais desta pessoa foram apagados.',
  task: (name) => `Há um pedido para apagar os dados de ${name}`,
  taskAction: 'Analisar o pedido',
  acts: {
    ErasureRequested: 'Pediu um apagamento',
    ErasureRequestDropped: 'Encerrou um pedido de apagamento',
    PersonErased: 'Apagou o nome e os textos pessoais de uma pessoa',
  },
  recordSentences: {
    ErasureRequested: '{actor} pediu o [apagamento](/persons/{person}/erasure) dos dados de {person}.',
    ErasureRequestDropped:
      '{actor} encerrou o pedido de [apagamento](/persons/{person}/erasure) dos dados de {person}.',
    PersonErased: 'O nome e os textos pessoais de uma pessoa foram apagados.',
  },
};
