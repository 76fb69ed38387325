// Words for counting stock, in Portuguese.
import { strong } from '#web/kit/phrase.tsx';
import type { Words } from '../../en/index.ts';

export const counts: Words['custody']['counts'] = {
  acts: { PlaceCounted: 'Contou existências', CountedLotReviewed: 'Verificou uma contagem' },
  title: 'Inventário',
  heading: ['Conte ', strong('o que realmente lá está.')],
  all: 'Todas as contagens',
  none: 'Ainda não foi contado nada.',
  older: 'Contagens anteriores',
  by: (who, when) => `Contado por ${who} a ${when}`,
  start: {
    title: 'Contar existências',
    noPlace: 'Adicione primeiro um local',
    place: 'Em que local?',
    when: 'Quando fez a contagem?',
    whenHint: 'Deixe em branco se vai contar agora.',
    act: 'Abrir a folha de contagem',
  },
  sheet: {
    heading: (place) => [strong(`${place}:`), ' quanto há?'],
    how: (when) =>
      `Indique o que havia a ${when}, ou 0 se o lote já lá não estava. Os lotes em branco ficam como estão.`,
    heap: 'Monte de várias cargas',
    empty: 'Não tem lotes à sua guarda neste local.',
    act: 'Registar a contagem',
    next: (sheet) => `Registar e passar à folha ${sheet}`,
    number: (sheet, sheets) => `Folha ${sheet} de ${sheets}.`,
    soFar: (counted, all) => `Registados até agora: ${counted} de ${all} lotes.`,
    unlisted: 'Dar entrada de algo que não está na lista',
  },
  late: {
    loads: (n, when, amount) =>
      `A contagem de ${when} deu ${amount} para esta pilha. ${n === 1 ? 'A carga tem' : `${n} cargas têm`} data anterior.`,
    question: (n) => `${n === 1 ? 'A carga já estava' : 'As cargas já estavam'} na pilha quando foi contada?`,
    yes: 'Sim, manter a quantidade contada',
    no: 'Não, somar à quantidade contada',
  },
  refusedFor: (lot) => `Em causa: ${lot}.`,
  result: (place, differing) =>
    differing === 0
      ? [`${place}: `, strong('a contagem coincide com os registos.')]
      : [`${place}: `, strong(differing === 1 ? '1 lote difere' : `${differing} lotes diferem`), ' dos registos.'],
  partlyMatches: (place, counted) => [
    `${place}: `,
    strong(counted === 1 ? 'o único lote contado coincide' : `os ${counted} lotes contados coincidem`),
    ' com os registos.',
  ],
  coverage: (counted, left) =>
    left === 0
      ? 'Foram contados todos os lotes deste local.'
      : `Lotes contados: ${counted} de ${counted + left}. Por contar: ${left}.`,
  counted: 'Contado',
  book: 'Nos registos',
  missing: 'Em falta',
  extra: 'A mais',
  lost: 'Lançado como perda.',
  found: 'Lançado como material encontrado.',
  revised: {
    nothing: 'Registos posteriores explicam a diferença. Nada fica lançado como perdido ou encontrado.',
    lost: (amount) => `Após registos posteriores, a perda é de ${amount}.`,
    found: (amount) => `Após registos posteriores, o excedente é de ${amount}.`,
  },
  confirming: {
    nothing: 'Os registos mudaram desde a contagem. Se confirmar agora, nada é lançado como perdido ou encontrado.',
    lost: (amount) => `Os registos mudaram desde a contagem. Se confirmar agora, lança uma perda de ${amount}.`,
    found: (amount) => `Os registos mudaram desde a contagem. Se confirmar agora, lança um excedente de ${amount}.`,
  },
  outcomes: {
    agrees: 'Sem diferença',
    waiting: 'Aguarda a confirmação de uma segunda pessoa.',
    dismissed: 'Contagem rejeitada. Os registos ficam como estavam.',
    superseded: 'Não lançado: há uma contagem mais recente deste lote.',
    gone: 'Não lançado: entretanto, o material foi misturado, entregue ou usado. Conte-o onde está agora.',
    locked:
      'Não lançado: o lote estava em oferta ou confiado à comunidade. Conte-o de novo quando isso estiver resolvido.',
    forbidden: 'Não lançado: quem guarda o lote não pode dar entrada deste material. Avise um fiel de armazém.',
  },
  check: 'A diferença é grande. Veja o lote pessoalmente antes de ela ser lançada.',
  confirm: 'Confirmar a contagem',
  dismiss: 'Rejeitar',
  reviewed: (who) => `Verificado por ${who}.`,
  waits: (who, place, n) =>
    `${place}: ${who} encontrou ${n === 1 ? 'uma diferença grande' : `${n} diferenças grandes`} na contagem.`,
  review: 'Verificar a contagem',
  inDoubt: (amount) => `Uma contagem de ${amount} aguarda confirmação.`,
};
