// Texts for live pages.
import type { Words } from '../en/index.ts';

const minutes = (n: number) => (n === 1 ? '1 minuto' : `${n} minutos`);

export const live: Words['live'] = {
  title: 'Em direto',
  page: 'Página em direto',
  incident: 'Um incidente',
  about: 'Conte ao público o que está a acontecer, nota a nota, com fotografias e, se precisar, com atraso.',
  read: 'Ler a página em direto',
  states: { starting: 'Esta página está quase a começar.', on: 'Agora em direto', ended: 'Este direto terminou.' },
  behind: (n) => `Vê tudo com ${minutes(n)} de atraso.`,
  list: {
    none: 'De momento não há nada em direto.',
    earlier: 'Diretos anteriores',
    all: 'Todos os diretos',
    how: 'Uma página em direto abre-se a partir da página de um encontro ou de um incidente.',
  },
  figures: {
    refusals: (n) => (n === 1 ? 'pedido de material recusado' : 'pedidos de material recusados'),
    deniedOffers: (n) => (n === 1 ? 'venda ou oferta recusada' : 'vendas ou ofertas recusadas'),
    takenIn: 'de material recebido',
    helpers: (n) => (n === 1 ? 'pessoa veio ajudar' : 'pessoas vieram ajudar'),
    since: (when) => `Contado a partir do nosso registo desde ${when}. O material é o de toda a comunidade.`,
  },
  lines: 'O que está a acontecer',
  noLines: 'Ainda não foi publicado nada.',
  older: 'Notas anteriores',
  latest: 'Voltar às notas mais recentes',
  fresh: { one: 'Mostrar 1 nota nova', many: 'Mostrar # notas novas', other: 'Mostrar o que mudou' },
  desk: {
    title: 'Escrever na página em direto',
    asPublic: 'Ver o que o público vê',
    text: 'O que está a acontecer?',
    hint: 'Nunca diga nem mostre onde o material está guardado.',
    post: 'Publicar',
    atOnce: 'A nota fica pública de imediato.',
    later: (n) => `A nota fica pública ao fim de ${minutes(n)}. Se a retirar antes disso, o público nunca a vê.`,
    waits: (time) => `Pública às ${time}`,
    takeDown: 'Retirar',
    share: 'Partilhar a página',
    code: 'Código QR da ligação para esta página em direto',
    again: 'Voltar a abrir',
  },
  fields: {
    sentence: {
      label: 'Como estão as coisas, numa frase?',
      hint: 'Por exemplo: O portão está bloqueado, mas a feira continua. Pode substituir a frase mais tarde, mas não retirá-la.',
    },
    delayMinutes: {
      label: 'Atraso em minutos',
      hint: 'O público vê a frase, os números, as notas e as fotografias com este atraso. Escreva 0 para não haver atraso. Se os totais forem públicos, a página «Totais» não tem atraso.',
    },
  },
  open: {
    title: 'Abrir uma página em direto',
    consequence:
      'Todos a podem ler, mesmo sem conta. De um incidente mostra apenas o que escrever. Só mostra totais se os estatutos os tornarem públicos.',
    submit: 'Abrir a página em direto',
  },
  change: {
    title: 'Alterar a frase ou o atraso',
    consequence:
      'Um novo atraso aplica-se também às notas em espera. Um atraso menor pode torná-las públicas de imediato.',
    submit: 'Guardar as alterações',
  },
  end: {
    question: 'Já acabou?',
    title: 'Terminar o direto',
    consequence: 'A página continua pública e os números deixam de contar. As notas em espera ainda aparecem.',
    submit: 'Terminar o direto',
  },
  acts: {
    LivePageOpened: 'Abriu uma página em direto',
    LivePageChanged: 'Alterou uma página em direto',
    LivePageEnded: 'Terminou um direto',
    LiveLinePosted: 'Publicou numa página em direto',
    LiveLineTakenDown: 'Retirou uma nota de uma página em direto',
  },
  recordSentences: {
    LivePageOpened: '{actor} abriu uma [página em direto](/live/{page}): «{sentence}»',
    LivePageChanged: '{actor} alterou uma [página em direto](/live/{page}): «{sentence}»',
    LivePageEnded: '{actor} terminou um [direto](/live/{page}).',
    'LiveLinePosted text': '{actor} publicou numa [página em direto](/live/{page}): «{text}»',
    LiveLinePosted: '{actor} publicou uma fotografia numa [página em direto](/live/{page}).',
    LiveLineTakenDown: '{actor} retirou uma nota de uma [página em direto](/live/{page}).',
  },
};
