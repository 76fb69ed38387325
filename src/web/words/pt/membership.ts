// Your own membership and name, your calendar, and the records about you.
import type { Words } from '../en/index.ts';

export const membership: Words['membership'] = {
  resign: {
    title: 'Sair da comunidade',
    fields: {},
    consequence:
      'Deixa de ser membro e os seus cargos terminam de imediato. A comunidade guarda os lotes que tem consigo, e o que é seu continua a ser seu. Os votos que já deu continuam a contar. Pode voltar a candidatar-se.',
    submit: 'Deixar de ser membro',
  },
  more: 'Mais opções',
  apply: {
    title: 'Voltar a candidatar-se',
    fields: {},
    consequence: 'Não precisa de um novo convite. Um administrador decide sobre a sua candidatura.',
    submit: 'Enviar a candidatura',
  },
  renameMe: 'Corrigir o seu nome',
  rename: {
    title: 'Corrigir o nome',
    fields: { name: { label: 'O nome correto' } },
    consequence:
      'Os membros passam a ver o novo nome. Se o nome veio de um registo, corrija-o também lá, ou a próxima importação proporá repor o antigo.',
    submit: 'Guardar o nome',
  },
  calendar: {
    title: 'Receber os prazos no seu calendário',
    how: 'Subscreva uma ligação de calendário, e as votações, as reuniões e as ofertas que lhe fazem aparecem na sua aplicação de calendário.',
    label: 'Para que é?',
    labelHint: 'Por exemplo: O meu telemóvel',
    secret: 'Quem tiver a ligação pode ler o seu calendário, mas não pode agir em seu nome.',
    create: 'Criar uma ligação de calendário',
    another: 'Outra ligação',
    unlabelled: 'A sua ligação de calendário',
    subscribe: 'Abrir na aplicação de calendário',
    revoke: 'Revogar esta ligação',
    ended: 'Esta ligação deixou de funcionar quando recuperou o acesso num novo dispositivo.',
  },
  unreached: {
    why: 'Se um e-mail sobre os direitos de alguém não chegar, um administrador avisa essa pessoa de outra forma.',
    see: 'Ver quem não foi avisado',
    title: 'Avisos que não chegaram',
    how: 'Estas pessoas não receberam um aviso pessoal. Informe-as de outra forma.',
    none: 'Nenhum aviso pessoal ficou por entregar.',
    about: (kind, when) => `«${kind}», ${when}`,
    causes: {
      noAddress: 'Não tem um endereço de e-mail confirmado.',
      bounced: 'O servidor de e-mail recusou o aviso.',
      down: 'Não foi possível contactar o servidor de e-mail.',
      filed: 'Este serviço ainda não envia e-mails.',
    },
    kinds: {
      hearing: 'Foi impugnada uma votação que lhe diz respeito',
      arbiter: 'O sorteio escolheu-o para árbitro',
      suspension: 'A sua participação está suspensa',
      judge: 'O sorteio escolheu-o para julgar um recurso',
      relinking: 'Alguém pede acesso em seu nome',
      striking: 'O seu nome vai ser retirado da lista de membros',
      trustee: 'A sua chave é necessária para uma votação selada',
      emergency: 'Foi convocada uma sessão de emergência',
      'on-paper': 'Consta que votou em papel',
      objection: 'Alguém contesta o seu direito de voto',
      confirmation: 'Confirme o seu endereço de e-mail',
    },
  },
  disclosures: {
    title: 'Quem leu informação reservada',
    how: 'Quando o titular de um cargo lê algo reservado sobre si, isso fica registado, uma vez por dia.',
    none: 'Ainda não há nada registado.',
    common: 'Registos que dizem respeito a todos',
    matters: {
      suspension: 'Os motivos de uma suspensão',
      relinking: 'Um pedido de recuperação de acesso',
      claim: 'Uma reclamação do direito de voto',
      notice: 'Se um aviso chegou',
      comment: 'Um comentário ocultado ou retirado',
      register: 'Um registo importado',
      log: 'Partes reservadas do histórico',
      disclosures: 'Esta lista de quem leu o quê',
    },
  },
};
