// The map of places, and its gates.
import type { Words } from '../en/index.ts';
import { count, feminine } from './grammar.ts';

export const network: Words['network'] = {
  title: 'A rede',
  onTheMap: 'Ver o mapa',
  moved: (n, shown) => `${shown} ${count(n, 'carga circulou', 'cargas circularam')} entre os nossos locais.`,
  noLoads: 'Ainda não circulou nenhuma carga entre os nossos locais.',
  barriers: (n) =>
    n === 0 ? 'Não há nenhuma barreira em vigor.' : `Há ${feminine(n)} ${count(n, 'barreira', 'barreiras')} em vigor.`,
  noPlaces: {
    title: 'Ainda não há locais no mapa',
    how: 'Adicione os pátios, armazéns e portões onde guarda material. O mapa desenha depois um fio por cada carga que circular entre eles.',
  },
  map: {
    label: 'Mapa dos nossos locais. A lista abaixo tem a mesma informação.',
    skip: 'Saltar o mapa',
    threads: (n, shown) =>
      n === 1
        ? 'Cada fio é uma carga que fez este caminho.'
        : `Cada fio representa até ${shown} cargas que fizeram este caminho.`,
    noThreads: 'Sempre que um lote é mudado ou entregue de um local para outro, cresce aqui um fio.',
    roads: 'Os ramos vermelhos são os caminhos que saem por um portão. Não representam cargas.',
    rings: 'Um anel verde mostra onde uma barreira protege tudo, e um anel tracejado onde protege parte dos lotes.',
    busiest: (drawn, all) =>
      `O mapa mostra ${drawn} dos ${all} locais: primeiro os portões, depois os mais movimentados. A lista tem todos.`,
    choose: (place) => `Escolher ${place}`,
    leaveOut: (place) => `Retirar ${place}`,
  },
  protect: {
    title: 'Proteger com uma barreira',
    how: 'Escolha locais no mapa ou na lista. Os materiais aí guardados ficam preenchidos numa barreira, que os impede de ir para entidades externas.',
    nothing: (places) => `Escolheu ${places}. Não há aí nada guardado. Escolha outro local.`,
    stored: (places, materials) => `Escolheu ${places}. Há aí ${materials}.`,
    everywhere: 'Uma barreira abrange estes materiais em todo o lado, não só nos locais que escolheu.',
    clear: 'Limpar a escolha',
    all: 'Todas as barreiras',
  },
  list: {
    title: 'Locais',
    gate: 'portão',
    covered: { all: 'protegido', some: 'protegido em parte' },
    stores: (materials) => `Guarda ${materials}.`,
    empty: 'Não há nada guardado aqui.',
    routes: (places) => `Cargas de e para: ${places}.`,
    more: (n) => `mais ${n}`,
    choose: 'Escolher',
    leaveOut: 'Retirar',
    toBarrier: 'Proteger os locais escolhidos',
  },
  gates: {
    title: 'Portões',
    none: 'Ainda nenhum local está marcado como portão. É pelos portões que o material entra e sai.',
    place: 'Novo portão',
    mark: 'Marcar como portão',
    unmark: 'Desmarcar como portão',
    who: 'Os fiéis de armazém e os administradores podem marcar um local como portão.',
  },
  check: {
    title: 'Verificar uma carga no portão',
    question: 'Isto pode sair?',
    about: 'Leia a etiqueta de um lote ou contentor, ou escreva o que ela diz. A verificação não fica registada.',
    answers: { yes: 'Sim', no: 'Não', wait: 'Espere' },
    grounds: {
      free: 'Nada o impede de sair. Antes disso, um fiel de armazém ainda tem de registar a entrega.',
      offered: (party) => `Foi oferecido a ${party}, que o pode levar. Falta concluir a entrega.`,
      handedOver: (party) => `Foi entregue a ${party}.`,
      notForSale:
        'Pode ser transportado ou guardado, mas não vendido. Peça a um fiel de armazém que registe a oferta e verifique de novo.',
      depends: 'Pode estar vedado a algumas entidades externas. Indique quem o leva e verifique de novo.',
    },
    emptyContainer: 'Segundo os registos, este contentor está vazio. Veja o interior antes de o deixar sair.',
    taker: 'Quem o leva?',
    anybody: 'Outra entidade externa',
    again: 'Verificar de novo',
    scan: 'Ler uma etiqueta',
    scanNext: 'Ler a etiqueta seguinte',
    foreign: 'Este código QR não é a etiqueta de um lote ou contentor. Tente outro ou escreva o que a etiqueta diz.',
    label: 'Número do lote ou nome do contentor',
    submit: 'Verificar',
  },
  recordSentences: {
    'GateMarked gate=true': '{actor} marcou {name} como [portão](/network).',
    GateMarked: '{actor} indicou que {name} deixou de ser um [portão](/network).',
  },
};
