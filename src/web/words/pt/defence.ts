// Refusals on record, and sabotage.
import { strong } from '../../kit/phrase.tsx';
import type { Words } from '../en/index.ts';
import { count, feminine, first } from './grammar.ts';

export const witnessesMissing = (n: number): string =>
  count(n, 'falta uma testemunha', `faltam ${feminine(n)} testemunhas`);

const MEDIA: Readonly<Record<string, string>> = {
  image: 'Imagem',
  audio: 'Áudio',
  video: 'Vídeo',
  text: 'Texto',
  application: 'Documento',
};

export const defence: Words['defence'] = {
  telling: {
    title: 'Denunciar sabotagem',
    link: 'Denunciar sabotagem',
    headline: ['O que', 'viu?'],
    membersOnly: 'Só os membros denunciam sabotagens. Se é membro, inicie sessão.',
    noFacility: 'Ainda não há instalações registadas, por isso não é possível fazer denúncias.',
    where: 'Onde?',
    choose: 'Escolha um local',
    what: 'O que aconteceu?',
    whatHint: 'Conte o que viu. Os membros podem ler o relato.',
    photo: 'Fotografia, vídeo, gravação ou documento, se tiver',
    act: 'Denunciar',
    next: 'Outros membros que tenham visto podem depois confirmar.',
  },
  sabotage: 'Sabotagem',
  noSabotage: 'Não há denúncias. Qualquer membro pode contar o que viu e juntar uma fotografia.',
  refused: 'Pedidos recusados',
  refusedOf: (party) => `Pedidos recusados a ${party}`,
  noneRefused: 'Nenhum pedido foi recusado. Quando um protocolo retiver material, verá aqui quem o pediu.',
  what: 'O quê',
  who: 'Quem pediu',
  byRule: 'Recusado por',
  when: 'Quando',
  deniedOffers: 'Ofertas nossas impedidas por um protocolo',
  noneDenied: 'Até agora, nenhuma oferta foi impedida.',
  offeredBy: (name, receiver, when) => `Oferta de ${name} a ${receiver}, ${when}`,
  next: {
    title: 'O que se pode fazer agora',
    ways: 'Uma barreira impede a saída de material, e uma mobilização chama todos ao local. Qualquer membro pode propor uma ou outra. Um guardião pode ordenar uma barreira de imediato.',
    emergency:
      'Se for urgente, uma sessão de emergência pode decidir uma proposta destas em poucas horas, depois de admitida. Os estatutos dizem quem a pode convocar.',
    noEmergency: 'Os estatutos não permitem sessões de emergência, pelo que uma proposta exige uma votação ordinária.',
    call: 'Convocar uma sessão de emergência',
  },
  thisWeek: (n, times, isOwn) => [
    `Nos últimos sete dias, ${count(n, 'foi recusado', 'foram recusados')} `,
    strong(`${times} ${isOwn ? 'dos seus pedidos' : count(n, 'pedido', 'pedidos')}`),
    '.',
  ],
  ownStopped: (n) =>
    `Nos últimos sete dias, os protocolos impediram ${n === 1 ? 'uma' : n} das nossas vendas ou ofertas.`,
  noneThisWeek: ['Nenhum pedido de fora foi recusado nos últimos sete dias.'],
  noneOfYours: ['Nenhum dos seus pedidos foi recusado nos últimos sete dias.'],
  confirmedState: 'Confirmada',

  refusedTitle: 'Um pedido recusado',
  asked: 'Pedido',
  staysHere: (stuff) => [strong(`Não cedemos ${stuff}`)],
  youAsked: (what, party, isTaken) => `${isTaken ? 'Quis receber' : 'Pediu'} ${what} em nome de ${party}.`,
  partyAsked: (what, party, isTaken) => `${party} ${isTaken ? 'quis receber' : 'pediu'} ${what}.`,
  keptByVote: 'A comunidade decidiu ficar com este material.',
  lot: 'Ver o lote',
  rule: 'A regra:',
  decidedOn: (day, days) =>
    `Aprovada a ${day}, ${days === 0 ? 'no dia' : `${days} ${count(days, 'dia', 'dias')} antes`} do pedido.`,
  checkCount: 'Verificar a contagem',
  instead: 'O que pode pedir',
  nothingElse: 'De momento, nada: as regras em vigor retêm todos os materiais.',
  wrongRule: 'Se discorda da regra',
  wrongRuleNext: 'Fale com um membro. Qualquer um pode propor uma exceção, que é votada por todos.',
  seen: 'Os membros podem ver o seu pedido.',
  allOf: (party) => `Todos os pedidos recusados a ${party}`,

  sabotageAt: (facility) => `Sabotagem em ${facility}`,
  isConfirmed: (facility) => ['A sabotagem em ', strong(facility), ' está confirmada.'],
  waitsForWitnesses: (facility, missing) => [`Sabotagem em ${facility}: `, strong(witnessesMissing(missing)), '.'],
  happened: (when) => `sobre a ocorrência de ${when}`,
  evidence: 'Provas',
  picture: (n) => `Imagem ${n}, apresentada como prova`,
  file: (mediaType, kilobytes) => `${MEDIA[mediaType.replace(/\/.*/, '')] ?? 'Ficheiro'}, ${kilobytes} kB`,
  unchanged: 'O ficheiro inalterado. Pode revelar onde foi criado.',
  adding: {
    label: 'Juntar uma fotografia, um vídeo, uma gravação ou um documento',
    act: 'Juntar à denúncia',
    who: 'Quem fez ou confirmou a denúncia pode juntar ficheiros.',
  },
  filedBy: (name, when) => `Prova apresentada por ${name}, ${when}`,
  witnesses: 'Quem confirma',
  reported: (when) => `Fez a denúncia a ${when}`,
  confirms: 'Confirma.',
  missing: (n) => first(witnessesMissing(n)),
  thenConfirmed: 'A denúncia fica então confirmada.',
  didYouSee: 'Também viu?',
  whatYouKnow: 'O que sabe sobre o caso',
  whatYouKnowHint: 'Pode deixar em branco. Os membros veem o seu nome e o que escrever.',
  corroborate: 'Confirmo',
  noWitness: {
    reporter: 'A denúncia é sua. Tem de ser confirmada por outros.',
    witness: 'Já confirmou.',
    stranger: 'Os membros confirmam o que viram.',
  },
};
