// The charter's rules.
import type { Words } from '../en/index.ts';
import { count, feminine, first, masculine } from './grammar.ts';

export const charter: Words['charter'] = {
  title: 'Os estatutos',
  of: (name) => `Os estatutos de ${name}`,
  howToChange: 'Estas regras só mudam por votação. Qualquer membro pode propor uma alteração.',
  propose: 'Propor uma alteração',
  groups: {
    deciding: 'Como decidimos',
    ballots: 'Votos',
    aftermath: 'Depois da votação',
    members: 'Membros',
    yard: 'Materiais e defesa',
    chronicle: 'Histórias e público',
  },
  change: {
    now: 'Agora:',
    instead: 'A sua proposta',
    title: 'Título',
    titled: (rule) => `Alteração de regra: ${rule}`,
    why: 'Porquê?',
    consequence: 'Verá a regra antiga e a nova antes de entregar a proposta.',
    submit: 'Criar o rascunho',
    membersOnly: 'Só os membros podem propor alterações.',
  },
  unit: 'Unidade',
  units: { days: 'dias', hours: 'horas', minutes: 'minutos', seconds: 'segundos' },
  zeroIsNone: 'Escreva 0 para nenhum.',
  noLimit: 'Deixe vazio para não haver limite.',
  shareHint: 'Por exemplo, 1/3 ou 40%.',
  topicsHint: 'Separados por vírgulas, ou vazio.',
  comparison: 'É preciso',
  moreThan: (share) => `mais de ${share}`,
  atLeast: (share) => `pelo menos ${share}`,
  privacies: { open: 'abertos', sealed: 'selados até ao fecho', secret: 'secretos' },
  needs: (majority, quorum, turnout, floor) =>
    [
      `${majority} dos votos a favor ou contra`,
      quorum && `com pelo menos ${quorum} dos eleitores a votar a favor ou contra`,
      turnout && `com uma participação de pelo menos ${turnout}`,
      floor && `com pelo menos ${floor} dos eleitores a favor`,
    ]
      .filter(Boolean)
      .join(', '),
  says: {
    sponsors: (n) =>
      `Uma proposta é admitida por um administrador, ou por ${masculine(n)} ${count(n, 'membro', 'membros')} além de quem a escreveu.`,
    reading: (time) =>
      time
        ? `Os membros têm ${time} para ler o texto final antes da votação.`
        : 'A votação começa logo que é convocada.',
    voting: (time) => `Os membros têm pelo menos ${time} para votar.`,
    decision: (ordinary, special) =>
      `Uma proposta precisa de ${ordinary}. Uma alteração de regras ou uma expulsão precisa de ${special}.`,
    earlyClose: (isOn) =>
      isOn
        ? 'Quando todos tiverem votado, um administrador pode encerrar mais cedo: de imediato se a votação for aberta e unânime, ou então quando os votos deixarem de mudar.'
        : 'Todas as votações ficam abertas até à data de fecho.',
    showOfHands: (isOn) =>
      isOn
        ? 'Uma reunião pode decidir uma proposta ordinária por braço no ar, se tiver sido anunciada com três dias de antecedência.'
        : 'As reuniões ordinárias debatem, mas não decidem.',
    canvass: (time) =>
      time
        ? `Os membros podem votar em papel. Depois do fecho, a mesa tem ${time} para contar os boletins.`
        : 'Não há votos em papel.',
    privacy: (usual, persons, allowed) =>
      `Os votos são normalmente ${usual}. Os votos sobre pessoas são ${persons}.${allowed && ` Uma proposta pode pedir votos ${allowed}.`}`,
    trustees: (n, time) => `São precisos ${masculine(n)} depositários para abrir votos selados, no prazo de ${time}.`,
    delegation: (topics, cap) =>
      `Os membros podem delegar o seu voto.${topics && ` Podem fazê-lo por tema: ${topics}.`}${cap ? ` Ninguém representa mais de ${masculine(cap)} ${count(cap, 'voto alheio', 'votos alheios')}.` : ''}`,
    noDelegation: 'Ninguém pode votar por outra pessoa.',
    lateSwing: (share) =>
      share
        ? `Se o resultado virar nos últimos ${share} do tempo, a votação é prolongada uma vez por igual período.`
        : 'Uma reviravolta tardia não prolonga a votação.',
    outage: (time) =>
      time
        ? `Se o serviço parar mais de ${time}, as votações abertas são prolongadas uma vez.`
        : 'Uma interrupção não prolonga a votação.',
    objections: (time) =>
      time
        ? `Os membros têm ${time} para reclamar de um caderno eleitoral ou de um registo importado.`
        : 'Não há prazo para reclamar do caderno eleitoral.',
    contest: (close, ordinary, special) =>
      [
        close && `Um resultado renhido espera ${close}, para poder ser impugnado.`,
        ordinary && `Qualquer resultado ordinário pode ser impugnado durante ${ordinary}.`,
        special && `Uma alteração de regras ou uma expulsão pode ser impugnada durante ${special}.`,
      ]
        .filter(Boolean)
        .join(' ') || 'Nenhum resultado espera por impugnações.',
    disputes: (n, time) =>
      `Uma impugnação é decidida por ${masculine(n)} ${count(n, 'árbitro sorteado', 'árbitros sorteados')}, no prazo de ${time}.`,
    noDisputes: 'As votações não podem ser impugnadas.',
    timelock: (ordinary, special) =>
      [
        ordinary && `Uma decisão ordinária espera ${ordinary} até entrar em vigor.`,
        special && `Uma alteração de regras ou uma expulsão espera ${special} até entrar em vigor.`,
      ]
        .filter(Boolean)
        .join(' ') || 'Uma decisão entra em vigor logo que é definitiva.',
    veto: (n, time, grounds, needs) =>
      `${first(masculine(n))} ${count(n, 'guardião pode', 'guardiões podem')} travar uma decisão no prazo de ${time}, por estes motivos: ${grounds}. Anular um veto precisa de ${needs}.`,
    noVeto: 'Os guardiões não têm veto.',
    emergency: ({ conveners, notice, every, presence, voting, needs, effect }) =>
      `Qualquer ${conveners} pode convocar uma sessão de emergência${notice ? ` com ${notice} de antecedência` : ''}${every ? `, pelo menos ${every} depois da anterior` : ''}. Têm de estar presentes pelo menos ${presence} dos eleitores. Os presentes têm ${voting} para votar, e uma proposta precisa de ${needs}. Vigora ${effect}, salvo se uma votação ordinária a ratificar.`,
    noEmergency: 'Não há sessões de emergência.',
    admission: (n) => `Um novo membro é admitido por ${masculine(n)} ${count(n, 'administrador', 'administradores')}.`,
    membershipBeforeFreeze: (time) =>
      time
        ? `Os novos membros esperam ${time} até poderem votar.`
        : 'Os novos membros participam em todas as votações convocadas depois da sua adesão.',
    roleMinimum: (roles) => `Estes cargos mantêm sempre um mínimo de titulares: ${roles}.`,
    invitation: (time) => `Um convite é válido durante ${time}.`,
    token: (time) => `Um dispositivo que não é usado mantém a sessão no máximo ${time}.`,
    publicity: ({ totals, names, pictures }) =>
      [
        totals ? 'Os totais de material podem ser publicados.' : 'Os totais de material não são publicados.',
        names
          ? 'As entidades externas podem ser identificadas.'
          : 'As entidades externas não são identificadas nas histórias, mas constam do registo público.',
        pictures
          ? 'Imagens, som e vídeo podem ser publicados, se as pessoas que neles aparecem concordarem.'
          : 'Imagens, som e vídeo não são publicados.',
        'O local onde o material está guardado nunca é publicado.',
      ].join(' '),
    holds: (isOn) =>
      isOn
        ? 'Durante um incidente, um fiel de armazém ou um guardião pode reter os lotes do local até 72 horas. Qualquer administrador pode levantar a retenção. Repeti-la no prazo de 30 dias exige uma votação.'
        : 'Ninguém pode reter lotes durante um incidente.',
    corroborations: (n) =>
      `Uma sabotagem é confirmada por ${feminine(n)} ${count(n, 'testemunha', 'testemunhas')} além de quem a comunicou.`,
    largeDifference: (amount) =>
      `Uma correção ou contagem de mais de ${amount} quilos, litros ou peças precisa de uma segunda pessoa.`,
  },
  rules: {
    decision: 'Requisitos de aprovação',
    reading: 'Tempo de leitura antes da votação',
    voting: 'Duração mínima da votação',
    lateSwing: 'Período final em que uma reviravolta prolonga a votação',
    outage: 'Interrupção que prolonga a votação',
    admission: 'Administradores necessários para uma adesão',
    membershipBeforeFreeze: 'Antiguidade necessária para votar',
    largeDifference: 'Correção máxima sem segunda pessoa (kg, litros ou peças)',
    invitation: 'Prazo para aceitar um convite',
    token: 'Tempo até ter de voltar a entrar',
    holds: 'Reter lotes',
    publicity: 'O que pode ser público',
    corroborations: 'Testemunhas de uma sabotagem',
    canvass: 'Prazo para contar os boletins',
    objections: 'Prazo para reclamar do caderno eleitoral',
    sponsors: 'Apoios que dispensam a admissão por um administrador',
    emergency: 'Sessões de emergência',
    roleMinimum: 'Número mínimo de titulares de cargos',
    privacy: 'Quem vê os votos',
    delegation: 'Delegação do voto',
    contest: 'Prazo para impugnar uma votação',
    timelock: 'Espera até à entrada em vigor',
    veto: 'Veto dos guardiões',
    disputes: 'Árbitros',
    earlyClose: 'Encerrar uma votação mais cedo',
    showOfHands: 'Decidir por braço no ar',
  },
  settings: {
    'decision.ordinary.quorum': 'Quórum: eleitores que têm de votar a favor ou contra',
    'decision.ordinary.threshold': 'Maioria: votos que têm de ser a favor',
    'decision.ordinary.turnout': 'Participação, com abstenções',
    'decision.ordinary.floor': 'Parte de todos os eleitores que tem de votar a favor',
    'decision.charter.quorum': 'Quórum para alterar regras e expulsar',
    'decision.charter.threshold': 'Maioria para alterar regras e expulsar',
    'decision.charter.turnout': 'Participação para alterar regras e expulsar',
    'decision.charter.floor': 'Parte de todos os eleitores que tem de as aprovar',
    'privacy.usual': 'Os votos são normalmente',
    'privacy.persons': 'Os votos sobre pessoas são',
    'privacy.allowed': 'Uma proposta pode pedir votos',
    'privacy.trustees': 'Depositários necessários para abrir votos selados',
    'privacy.release': 'Prazo dos depositários',
    'delegation.allowed': 'Os membros podem delegar o seu voto',
    'delegation.topics': 'Temas',
    'delegation.cap': 'Máximo de votos por delegado',
    'contest.close': 'Depois de um resultado renhido',
    'contest.ordinary': 'Depois de qualquer votação ordinária',
    'contest.charter': 'Depois de uma alteração de regras ou expulsão',
    'disputes.arbiters': 'Árbitros por impugnação',
    'disputes.ruling': 'Prazo para decidir',
    'timelock.ordinary': 'Para decisões ordinárias',
    'timelock.charter': 'Para alterações de regras e expulsões',
    'veto.guardians': 'Guardiões necessários para um veto (0: sem veto)',
    'veto.window': 'Prazo para vetar',
    'veto.grounds': 'Motivos de veto',
    'veto.override.quorum': 'Quórum para anular um veto',
    'veto.override.threshold': 'Maioria para anular um veto',
    'emergency.conveners': 'Quem as pode convocar? Sem ninguém, não há sessões de emergência.',
    'emergency.notice': 'Antecedência',
    'emergency.presence': 'Eleitores que têm de estar presentes',
    'emergency.voting': 'Tempo para votar',
    'emergency.decision.quorum': 'Quórum entre os presentes',
    'emergency.decision.threshold': 'Maioria',
    'emergency.effect': 'Duração de uma decisão não ratificada',
    'emergency.every': 'Intervalo mínimo entre duas sessões',
    'publicity.totals': 'Os totais de material podem ser publicados',
    'publicity.names': 'As entidades externas, como empresas, podem ser identificadas',
    'publicity.pictures': 'Imagens, som e vídeo podem ser publicados',
    'roleMinimum.steward': 'Administradores',
    'roleMinimum.keeper': 'Fiéis de armazém',
    'roleMinimum.guardian': 'Guardiões',
    'roleMinimum.arbiter': 'Árbitros',
    'roleMinimum.auditor': 'Auditores',
  },
};
