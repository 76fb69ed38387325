// Gatherings and their programmes.
import type { Words } from '../en/index.ts';

export const gatherings: Words['gatherings'] = {
  title: 'Encontros',
  list: {
    all: 'Todos os encontros',
    ahead: 'Em breve',
    past: 'Encontros anteriores',
    none: 'De momento, não há nada planeado.',
    whoCan: 'Qualquer membro pode planear um encontro, como uma feira de reparações ou um dia aberto.',
  },
  states: { coming: 'Em breve', on: 'A decorrer', over: 'Terminado', cancelled: 'Cancelado' },
  timings: { now: 'Agora', next: 'A seguir' },
  programme: 'Programa',
  noProgramme: 'Não há programa.',
  earlier: 'Já terminou',
  calendar: 'Adicionar ao meu calendário',
  share: 'Convidar outras pessoas',
  code: 'Código QR da ligação para este encontro',
  whoCan: (name) =>
    `${name} organiza este encontro, com os administradores e os fiéis de armazém. Podem publicar avisos e pedir ajuda.`,
  announcing: {
    title: 'Avisar os visitantes',
    label: 'Aviso',
    hint: 'Por exemplo: O portão norte está bloqueado. Entrem pelo dique.',
    submit: 'Publicar',
    posted: (when) => `Publicado: ${when}`,
    takeDown: 'Retirar o aviso',
  },
  material: {
    title: 'Material',
    at: (site) => `O que foi registado durante o encontro neste local: ${site}. Só os membros veem isto.`,
    everywhere: 'O que foi registado em toda a comunidade durante o encontro. Só os membros veem isto.',
    cameIn: 'Entrou',
    wentOut: 'Saiu',
    refused: 'Recusado',
    nothing: 'Nada.',
    refusals: (n) => (n === 1 ? '1 recusa' : `${n} recusas`),
  },
  place: (name) => `${name} (local)`,
  fields: {
    title: { label: 'Nome' },
    where: { label: 'Onde é?', hint: 'Como o diria a um visitante.' },
    startsAt: { label: 'Início' },
    endsAt: { label: 'Fim' },
    description: { label: 'O que devem saber os visitantes?' },
    site: {
      label: 'Instalação ou local',
      hint: 'Depois, os membros veem que material lá entrou e saiu. Sem indicação, veem-no para toda a comunidade.',
    },
    programme: {
      label: 'Programa',
      hint: 'Preencha uma caixa por atividade e aparece outra.',
      columns: {
        title: { label: 'O que acontece?' },
        startsAt: { label: 'De' },
        endsAt: { label: 'Até' },
        where: { label: 'Sala ou banca' },
      },
    },
  },
  plan: {
    title: 'Planear um encontro',
    consequence: 'Fica logo visível para todos, mesmo sem conta. Pode alterá-lo até terminar.',
    submit: 'Publicar o encontro',
  },
  change: {
    title: 'Alterar o plano',
    consequence: 'A página pública muda de imediato. Se mudar a data ou o local, publique também um aviso.',
    submit: 'Guardar as alterações',
  },
  cancel: {
    title: 'Cancelar o encontro',
    fields: { reason: { label: 'Porque é cancelado?', hint: 'Todos podem ler isto.' } },
    consequence: 'A página dirá que foi cancelado e os pedidos de ajuda terminam. Não é possível voltar atrás.',
    submit: 'Cancelar o encontro',
  },
  acts: {
    GatheringPlanned: 'Planeou um encontro',
    GatheringChanged: 'Alterou um encontro',
    GatheringCancelled: 'Cancelou um encontro',
    AnnouncementPosted: 'Publicou um aviso',
    AnnouncementTakenDown: 'Retirou um aviso',
  },
  recordSentences: {
    GatheringPlanned: '{actor} planeou um [encontro](/gatherings/{gathering}): «{title}».',
    GatheringChanged: '{actor} alterou o plano de um [encontro](/gatherings/{gathering}): «{title}».',
    GatheringCancelled: '{actor} cancelou um [encontro](/gatherings/{gathering}).',
    AnnouncementPosted: '{actor} avisou num [encontro](/gatherings/{gathering}): «{text}»',
    AnnouncementTakenDown: '{actor} retirou um aviso de um [encontro](/gatherings/{gathering}).',
  },
};
