// The guardians' powers.
import type { Words } from '../en/index.ts';

export const guardians: Words['guardians'] = {
  vetoes: 'Veto dos guardiões',
  vetoedBy: (name: string, when: string) => `Veto de ${name}, ${when}`,
  vetoUntil: (deadline: string) => `Prazo de veto: ${deadline}.`,
  veto: {
    title: 'Vetar esta decisão',
    fields: {
      ground: {
        label: 'Com que fundamento?',
        options: {
          'breaks-charter': 'Viola os estatutos',
          'harm-to-persons': 'Prejudicaria pessoas',
          'irreversible-harm': 'Causaria danos irreversíveis',
          'flawed-procedure': 'O processo teve falhas',
          unlawful: 'É ilegal',
        },
      },
      reasons: { label: 'As suas razões', hint: 'Qualquer pessoa as pode ler.' },
    },
    consequence:
      'Um veto não pode ser retirado. Quando houver vetos suficientes, a decisão é travada e os membros votam se a mantêm.',
    submit: 'Apresentar o meu veto',
  },
  suspensions: {
    question: 'Há uma cláusula a causar dano?',
    who: 'Um guardião pode suspender uma cláusula defeituosa até 72 horas. Para mais tempo, é precisa uma votação.',
    until: (until) => `Suspensa até ${until}`,
    by: (name) => `Suspensa por ${name}.`,
    extend: 'Propor prolongar a suspensão',
  },
  suspend: {
    title: 'Suspender esta cláusula',
    fields: {
      ground: {
        label: 'Com que fundamento?',
        options: {
          'endangers-people': 'Põe pessoas em perigo',
          'hits-whom-it-should-not': 'Atinge quem não devia',
          'contradicts-another-clause': 'Contradiz outra cláusula',
          'cannot-be-carried-out': 'Não pode ser cumprida',
        },
      },
      until: { label: 'Até', hint: 'Deixe em branco para o prazo máximo: 72 horas desde a primeira suspensão.' },
    },
    consequence:
      'A suspensão começa de imediato, e só a pode fazer uma vez. Nunca permite que material protegido chegue a entidades externas.',
    submit: 'Suspender',
  },
  order: {
    title: 'Ordenar uma barreira',
    fields: {
      title: { label: 'Título', hint: 'Por exemplo, «Esta semana não sai cobre».' },
      reasons: { label: 'As suas razões', hint: 'Qualquer pessoa as pode ler.' },
      materials: {
        label: 'Só estes materiais',
        hint: 'A barreira abrange-os onde quer que estejam. Se não assinalar nenhum, abrange todos os materiais.',
      },
      parties: { label: 'Só estas entidades externas', hint: 'Se não assinalar nenhuma, abrange todas.' },
      exceptions: { label: 'Entidades externas isentas' },
      transit: {
        label: 'Mercadoria já entregue a um transportador',
        options: { finish: 'Ainda pode ser entregue', return: 'Só pode regressar' },
      },
      until: {
        label: 'Até',
        hint: 'A sua ordem dura no máximo 72 horas. Um prazo maior só vale se uma votação a ratificar.',
      },
    },
    consequence:
      'A barreira aplica-se de imediato, e só uma votação a pode levantar antes do prazo. A ordem não pode ser repetida enquanto uma votação não a ratificar.',
    submit: 'Erguer a barreira agora',
  },
  ways: {
    ask: (names) => `Um guardião pode ordenar uma barreira de imediato. Fale com ${names}.`,
    noGuardian: 'A comunidade não tem guardiões, por isso uma barreira exige uma votação.',
    session:
      'A votação mais rápida faz-se numa sessão de emergência. Proponha primeiro a barreira, para que possa entrar na ordem de trabalhos.',
    call: 'Convocar uma sessão de emergência',
  },
  barriers: {
    title: 'Barreiras',
    about:
      'Uma barreira impede, durante algum tempo, que o material vá para entidades externas. É decidida por votação, ou ordenada por um guardião até 72 horas.',
    none: 'Até agora, não houve nenhuma barreira.',
    propose: 'Propor uma barreira',
    lift: 'Propor levantá-la',
    allMaterials: 'Abrange todos os materiais.',
    materials: (names) => `Abrange ${names}.`,
    allOutsiders: 'Aplica-se a todas as entidades externas.',
    parties: (names) => `Aplica-se a ${names}.`,
    except: (names) => `Exceções: ${names}.`,
    stands: (until) => `Em vigor até ${until}.`,
    ended: (when) => `Terminou: ${when}.`,
    lifted: 'Levantada por votação.',
    liftedUntil: (until) => `Levantada até ${until}.`,
    byVote: (when) => `Erguida por votação, ${when}`,
    byGuardian: (name, when) => `Ordem de um guardião: ${name}, ${when}`,
    liftingVote: 'A votação que a levantou',
    ifRatified: (until) => `Se for ratificada a tempo, fica em vigor até ${until}.`,
  },
  rallies: {
    title: 'Mobilizações',
    about: 'Uma mobilização chama todos a um local. Exige uma votação.',
    none: 'Até agora, não houve nenhuma mobilização.',
    propose: 'Propor uma mobilização',
    on: (place, until) => `Local de encontro: ${place}, até ${until}.`,
    over: (place, when) => `${place}. Terminou: ${when}.`,
  },
  emergencies: {
    title: 'Decisões de emergência',
    about:
      'O que uma sessão de emergência decide, ou um guardião ordena, caduca se não for ratificado por uma votação ordinária.',
    none: 'Até agora, não houve nenhuma decisão de emergência.',
    what: {
      'barrier-raised': 'A barreira foi erguida numa emergência.',
      'barrier-lifted': 'A barreira foi levantada numa emergência.',
      'rally-mandated': 'A mobilização foi convocada numa emergência.',
      'protocol-adopted': 'O protocolo foi adotado numa emergência.',
    },
    ratified: 'Uma votação ratificou esta decisão.',
    expires: (until) => `Esta decisão vale até ${until}.`,
    expired: 'Esta decisão caducou.',
    notAgain: 'Não pode ser repetida enquanto uma votação ordinária não a ratificar.',
    ratify: 'Propor a ratificação',
  },
};
