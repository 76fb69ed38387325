// Push messages and webhooks.
import type { Words } from '../en/index.ts';

export const alerts: Words['alerts'] = {
  devices: {
    title: 'Alertas',
    what: 'Receba uma mensagem no telemóvel quando houver um alarme num local a seu cargo, quando alguém pedir ajuda e antes de uma votação fechar sem o seu voto.',
    switchOn: 'Ativar alertas',
    on: 'Os alertas estão ativos neste dispositivo.',
    switchOffHere: 'Desativar alertas',
    switchOff: 'Desativar',
    another: 'Outro dispositivo',
    since: (day) => `Alertas ativos desde ${day}`,
    unsupported:
      'Este navegador não consegue receber alertas. São precisos JavaScript e HTTPS. Num iPhone, escolha Partilhar e Adicionar ao ecrã principal, e abra esta página a partir daí.',
    blocked: 'O seu navegador bloqueia as notificações deste site. Permita-as nas definições e tente de novo.',
    failed:
      'O seu navegador não conseguiu configurar os alertas. Verifique a ligação e tente de novo, ou use outro navegador.',
    subscription: 'Os dados do seu navegador para os alertas',
  },
  reached: {
    people: (count) =>
      count === 1
        ? 'O alerta foi enviado para o telemóvel de 1 pessoa.'
        : `O alerta foi enviado para os telemóveis de ${count} pessoas.`,
    nobodyYet: 'O alerta ainda não chegou a nenhum telemóvel. Telefone às pessoas.',
    nobody: 'O alerta não chegou a nenhum telemóvel.',
    webhooks: (count) =>
      `Seguiu para ${count === 1 ? '1 serviço ligado' : `${count} serviços ligados`}, como um chat ou uma sirene.`,
    missed: 'Ver quem não foi avisado',
  },
  undelivered: {
    title: 'Alertas não entregues',
    how: 'Estes alertas não chegaram ao destino. Se for urgente, telefone às pessoas.',
    none: 'Nenhuma entrega falhou.',
    kinds: { alarm: 'Alarme', 'call-for-help': 'Pedido de ajuda', 'vote-closes': 'Uma votação fecha em breve' },
    device: 'Dispositivo de um membro',
    webhook: (number) => `Serviço ligado (webhook ${number})`,
    causes: {
      NoDevice: 'Não ativou os alertas',
      Gone: 'O dispositivo deixou de aceitar alertas e foi removido',
      NotPublic: 'O dispositivo indicou um endereço que não é público',
      Refused: 'O destinatário recusou-o',
      Unavailable: 'O destinatário não respondeu ou teve uma falha',
      Expired: 'Já era tarde para o enviar',
    },
    yours: 'Verificar os seus alertas',
  },
  recordSentences: {
    PushSwitchedOn: '{person} ativou os alertas num dispositivo.',
    'PushSwitchedOff isGone': 'Um dispositivo de {person} deixou de aceitar alertas.',
    PushSwitchedOff: '{person} desativou os alertas num dispositivo.',
    AlertRoundTaken: 'O serviço começou a enviar um alerta.',
    AlertSent: 'O serviço registou [a quem chegou um alerta](/alerts?subject={subject}).',
  },
};
