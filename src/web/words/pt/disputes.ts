// Disputing a vote.
import type { Words } from '../en/index.ts';

export const disputes: Words['disputes'] = {
  title: 'Impugnações',
  question: 'Algo correu mal nesta votação?',
  about: (title) => `Impugnação de «${title}»`,
  yours: 'Ver a minha impugnação',
  whoCan: 'Os eleitores, o proponente e quem a proposta visa podem iniciar sessão e impugnar a votação.',
  needsLongVote: (time) => `Um resultado renhido só espera por impugnações se a votação durar pelo menos ${time}.`,
  closed: {
    noTime: 'Esta votação não pode ser impugnada, porque os estatutos não davam prazo para isso quando foi convocada.',
    notClose: 'Esta votação não pode ser impugnada, porque só os resultados renhidos o podem ser, e este foi claro.',
    over: 'O prazo para impugnar esta votação terminou.',
    rule: 'Ler a regra',
  },
  voided: 'A votação foi anulada, pelo que esta contagem deixou de valer.',
  bench: {
    arbiter: 'As impugnações são decididas por árbitros.',
    steward: 'Não há nenhum árbitro disponível, pelo que a impugnação é decidida por administradores.',
    among: (names) =>
      `São sorteados entre: ${names}. Ninguém decide sobre a sua própria impugnação, a sua proposta ou uma proposta que lhe diga respeito. Ter convocado ou encerrado a votação não é impedimento.`,
    nobody: 'Ninguém poderia decidir a sua impugnação: todos os árbitros e administradores estão envolvidos.',
    instead:
      'Seria logo encerrada e o resultado manter-se-ia. Pode levar o assunto a nova votação, ou propor a eleição de um árbitro antes de impugnar.',
    elect: 'Propor um árbitro',
  },
  margin: (n, shown) =>
    n === 1 ? 'Um só voto podia ter mudado o resultado.' : `Seriam precisos ${shown} votos para mudar o resultado.`,
  joining: (name) =>
    `Vai juntar-se à impugnação de ${name}. Se mantiver o fundamento e o pedido, decidem os mesmos árbitros.`,
  open: {
    title: 'Impugnar esta votação',
    fields: {
      irregularity: {
        label: 'O que correu mal?',
        options: {
          miscount: 'Os votos foram mal contados',
          roll: 'A lista de eleitores estava errada',
          'ballot-refused': 'Alguém foi impedido de votar',
          procedure: 'O procedimento não foi cumprido',
          'undue-influence': 'Houve eleitores pressionados ou subornados',
        },
      },
      reasons: { label: 'O que aconteceu?', hint: 'Todos os membros podem ler este texto, com o seu nome.' },
      affected: {
        label: 'Quantos votos foram afetados?',
        hint: 'Indique o número de que tem a certeza. A votação só é anulada se esses votos pudessem ter mudado o resultado.',
      },
      remedy: { label: 'O que pede?', options: { recount: 'Recontar os votos', annul: 'Anular a votação' } },
    },
    consequence:
      'Só pode impugnar uma votação uma vez e não pode desistir. Se houver uma impugnação pendente com o mesmo fundamento e pedido, a sua junta-se a ela.',
    submit: 'Enviar a impugnação',
  },
  correct: {
    title: 'Corrigir a minha queixa',
    consequence: 'Isto substitui o que escreveu. Pode corrigir até um árbitro dar parecer.',
    submit: 'Guardar a correção',
  },
  stage: {
    open: {
      name: 'Aguarda decisão',
      heading: 'Esta votação foi impugnada',
      next: 'Sem decisão, o resultado mantém-se.',
    },
    upheld: { name: 'Deferida', heading: 'A impugnação foi deferida' },
    rejected: { name: 'Indeferida', heading: 'A impugnação foi indeferida', next: 'Não altera o resultado.' },
    lapsed: {
      name: 'Sem decisão no prazo',
      heading: 'Os árbitros não decidiram no prazo',
      next: 'A impugnação está encerrada e não altera o resultado.',
    },
    unheard: {
      name: 'Ninguém pôde decidir',
      heading: 'Ninguém pôde decidir esta impugnação',
      next: 'Todos os árbitros e administradores estavam envolvidos. A impugnação está encerrada e não altera o resultado.',
    },
    overtaken: {
      name: 'Sem efeito',
      heading: 'Esta impugnação já não precisa de decisão',
      next: 'A votação já foi anulada ou repetida.',
    },
  },
  remedied: {
    annulled: 'A votação está anulada.',
    recounting: 'Os votos estão a ser recontados.',
    confirmed: 'A recontagem deu os mesmos números, pelo que o resultado se mantém.',
    sameOutcome: 'A recontagem deu outros números, mas o mesmo desfecho, pelo que o resultado se mantém.',
    overturned: 'A recontagem deu outro desfecho, pelo que a votação está anulada.',
  },
  deadline: (until) => `Os árbitros têm até ${until}.`,
  waits: 'A decisão votada não entra em vigor enquanto a impugnação estiver pendente.',
  again: 'O assunto pode ir a nova votação.',
  propose: 'Escrever uma nova proposta',
  membersOnly: 'Só os membros podem ler as queixas de outras pessoas e os pareceres dos árbitros.',
  complaint: 'A queixa',
  asks: { recount: 'Pede-se uma recontagem.', annul: 'Pede-se a anulação da votação.' },
  affected: (n, shown) =>
    n === 1 ? 'Diz que pelo menos um voto foi afetado.' : `Diz que pelo menos ${shown} votos foram afetados.`,
  erased: 'Este texto foi apagado.',
  moreClaims: 'Mais pessoas que se juntaram',
  join: 'Juntar-me a esta impugnação',
  reply: 'Responder nos comentários',
  replies: 'Ler os comentários',
  count: 'A contagem',
  earlierVote: (round) => `Esta impugnação refere-se à ${round}.ª votação da proposta. Mais tarde foi convocada outra.`,
  agrees: 'Recontados agora, os votos coincidem com o que foi anunciado.',
  differs: 'Recontados agora, os votos não coincidem com o que foi anunciado.',
  arbiters: 'Os árbitros',
  drawing: 'Estão a ser sorteados.',
  drawn: {
    arbiter: (n, of) => `Por sorteio: ${n} entre ${of} elegíveis.`,
    steward: (n, of) =>
      `Não havia nenhum árbitro disponível, pelo que decidem administradores. Por sorteio: ${n} entre ${of} elegíveis.`,
  },
  finds: { upheld: 'defere a impugnação.', rejected: 'indefere a impugnação.' },
  noOpinionYet: 'ainda não deu parecer.',
  noOpinion: 'não deu parecer.',
  opinion: {
    drawn: 'O sorteio atribuiu-lhe a decisão desta impugnação',
    title: 'O seu parecer',
    change: 'Alterar o seu parecer',
    joinedSince: 'Alguém se juntou depois do seu parecer. Leia a queixa e confirme ou altere o parecer.',
    finding: 'Como decide?',
    uphold: { recount: 'Deferir: recontar os votos', annul: 'Deferir: anular a votação' },
    reject: 'Indeferir',
    reasons: 'As suas razões',
    hint: 'Todos os membros as podem ler.',
    consequence: 'Assim que a maioria dos árbitros estiver de acordo, a decisão é definitiva e é executada.',
    submit: 'Dar o meu parecer',
  },
};
