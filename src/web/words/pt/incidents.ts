// Alarms and incidents.
import type { Words } from '../en/index.ts';

const kinds = {
  hurt: 'Alguém está ferido',
  heat: 'Demasiado quente',
  leak: 'Fuga ou derrame',
  'break-in': 'Arrombamento',
  other: 'Outra coisa',
  sabotage: 'Sabotagem',
};

const afterClosing =
  'As tarefas em aberto ficam por concluir, e qualquer pedido de ajuda termina. Uma retenção mantém-se até expirar ou até um administrador a levantar.';

export const incidents: Words['incidents'] = {
  title: 'Incidentes',
  kinds,
  wrong: { ...kinds, other: 'Há um problema' },
  states: { open: 'Aberto', closed: 'Encerrado', 'false-alarm': 'Falso alarme' },
  raise: 'Dar o alarme',
  raiseHere: 'Dar o alarme aqui',
  see: 'Ver o incidente',
  alarm: {
    question: 'O que se passa?',
    oneTap: 'Um toque dá o alarme.',
    elsewhere: 'Noutro local',
    noPlace: 'Nenhum local escolhido',
    onTheLabel: 'O local desta etiqueta',
    choosePlace: 'Escolher o local',
    sending: 'A enviar o alarme…',
    sent: 'O alarme foi enviado',
    nobodyTold: 'Ainda ninguém foi avisado',
    waiting:
      'Não há ligação. Telefone a alguém ou vá buscar ajuda. Deixe esta página aberta: o alarme é enviado assim que for possível.',
    refused: 'O alarme não foi aceite. Telefone a alguém ou vá buscar ajuda.',
    signInToSend: 'Iniciar sessão para enviar o alarme',
    discard: 'Não enviar o alarme',
    discardAsked: 'Apagar este alarme do telemóvel sem o enviar?',
    inDanger: 'Há alguém em perigo?',
    membersOnly: 'Só os membros podem dar o alarme aqui. Se não é membro, avise já um.',
    signIn: 'Iniciar sessão para dar o alarme',
  },
  advice: {
    title: 'O que fazer primeiro',
    emergency: (number) => `Ligue já para o ${number}`,
    fire: (number) => `Fumo ou fogo? Ligue para o ${number}`,
    usualNumber: (number) =>
      `O ${number} funciona em telemóveis na maioria dos países. Se souber o número de emergência local, ligue para esse.`,
    steps: {
      hurt: 'Fique junto da pessoa ferida, se for seguro.',
      heat: 'Afaste toda a gente. Se houver fumo ou fogo, saia e chame os bombeiros.',
      leak: 'Afaste toda a gente e não toque no que está a verter.',
      'break-in': 'Não entre sem companhia e deixe tudo como está.',
      other: 'Ponha-se em segurança e afaste os outros do perigo.',
      sabotage: 'Afaste as pessoas e deixe tudo como está.',
    },
    call: (whom) => `Ligar para ${whom}`,
    callAnybody: 'Chame um fiel de armazém ou um administrador.',
  },
  known: {
    title: 'O que sabemos',
    raised: (name, what) => `${name} deu o alarme: ${what}`,
    reported: (name) => `${name} denunciou uma sabotagem`,
    late: (when) => `Enviado com atraso: o toque foi a ${when}.`,
    forContacts: (names) => `Para ${names}.`,
    forOfficers: 'Para todos os fiéis de armazém e administradores.',
    repeats: 'O mesmo alarme tinha acabado de ser dado.',
    erased: 'Este texto foi apagado.',
    text: 'O que está a ver?',
    textAndPlace: 'Onde é, e o que está a ver?',
    photo: 'Fotografia',
    add: 'Juntar ao incidente',
  },
  closing: {
    title: 'Já terminou?',
    whoCan: 'Os fiéis de armazém, os administradores, os guardiões e os contactos do local podem encerrar o incidente.',
  },
  close: {
    title: 'Encerrar o incidente',
    fields: {
      cause: { label: 'Qual foi a causa?' },
      lost: {
        label: 'Que material se perdeu?',
        hint: 'Isto não altera as existências. Conte também os lotes ou dê-lhes baixa.',
      },
      change: { label: 'O que deve mudar?' },
    },
    consequence: `Todos os membros podem ler isto, e fica registado. O próximo alarme neste local abre um novo incidente. ${afterClosing}`,
    submit: 'Encerrar o incidente',
  },
  falseAlarm: {
    title: 'Foi falso alarme',
    fields: { reason: { label: 'O que aconteceu?', hint: 'Bastam poucas palavras, como «Toquei por engano».' } },
    consequence: `O incidente é encerrado e fica registado como falso alarme. ${afterClosing}`,
    submit: 'Encerrar como falso alarme',
  },
  outcome: {
    title: 'Como terminou',
    by: (name, when) => `Encerrado por ${name} a ${when}.`,
    cause: 'Causa',
    lost: 'Material perdido',
    change: 'O que deve mudar',
    reason: 'O que aconteceu',
    nothing: 'Nada foi registado.',
    stock: 'Para retirar a perda das existências, conte os lotes ou dê-lhes baixa:',
  },
  list: {
    heading: (n) => (n === 0 ? 'Nenhum incidente aberto' : n === 1 ? 'Um incidente aberto' : `${n} incidentes abertos`),
    open: 'Abertos',
    closed: 'Encerrados',
    noneClosed: 'Ainda não foi encerrado nenhum incidente.',
    raisedBy: (name, when) => `Alarme dado por ${name} a ${when}.`,
    older: 'Incidentes mais antigos',
    all: 'Todos os incidentes',
    prepare: 'Prevenir',
    howItWorks:
      'Afixe uma etiqueta em cada local. Quem a lê com o telemóvel vê cinco botões, e um toque dá o alarme. Um plano diz quem é alertado, o que fazer primeiro e a quem ligar.',
  },
  plans: {
    title: 'Etiquetas e planos de alarme',
    one: 'Etiqueta e plano de alarme',
    all: 'Todas as etiquetas e planos',
    print: 'Imprimir as etiquetas',
    printOne: 'Imprimir a etiqueta',
    number: (number) => `O número de emergência é o ${number}.`,
    noNumber: (usual) =>
      `Não foi definido um número de emergência, por isso as etiquetas e os alarmes mostram o ${usual}.`,
    whoCan: 'Os fiéis de armazém e os administradores podem alterar o número e os planos.',
    officers: 'Todos os fiéis de armazém e administradores',
    general: 'Conselhos gerais de segurança',
    nobody: 'Qualquer fiel de armazém ou administrador',
    anywhere: 'Qualquer outro local',
    anywhereHint:
      'Esta etiqueta não indica nenhum local. Os seus alarmes vão para todos os fiéis de armazém e administradores.',
    places: 'Criar um local para lhe dar uma etiqueta própria',
  },
  label: {
    heading: 'Algum problema? Leia o código e dê o alarme.',
    code: (name) => `Código QR que abre o alarme de ${name}`,
    emergency: (number) => `Alguém ferido? Ligue primeiro para o ${number}.`,
  },
  plan: {
    title: 'Editar o plano',
    fields: {
      firstStep: {
        label: 'O que fazer primeiro',
        hint: 'Por exemplo: Desligue o aquecimento no interruptor vermelho, lá fora.',
      },
      call: { label: 'A quem ligar' },
      phone: { label: 'Número de telefone', hint: 'Só algarismos, como +351 21 000 0000.' },
      contacts: {
        label: 'Quem é alertado',
        hint: 'Se não assinalar ninguém, são alertados todos os fiéis de armazém e administradores.',
      },
    },
    consequence: 'Todos os membros podem ver o plano. As etiquetas já impressas continuam a funcionar.',
    submit: 'Guardar o plano',
  },
  emergency: {
    title: 'Definir o número de emergência',
    fields: {
      number: { label: 'Número público de emergência', hint: 'O número para chamar uma ambulância, como o 112.' },
    },
    consequence:
      'Aparece primeiro quando alguém está ferido. Também está nas etiquetas: se o alterar, volte a imprimi-las.',
    submit: 'Guardar o número',
  },
  acts: {
    IncidentOpened: 'Deu o alarme',
    AlarmJoined: 'Deu o alarme',
    IncidentNoteAdded: 'Juntou uma nota a um incidente',
    IncidentClosed: 'Encerrou um incidente',
    AlarmPlanSaved: 'Guardou um plano de alarme',
    EmergencyNumberSet: 'Definiu o número de emergência',
  },
  recordSentences: {
    'IncidentOpened location': '{by} deu o [alarme](/incidents/{incident}) em {location}.',
    IncidentOpened: '{by} deu o [alarme](/incidents/{incident}).',
    AlarmJoined: '{by} deu outro alarme num [incidente](/incidents/{incident}) aberto.',
    IncidentNoteAdded: '{by} juntou uma nota a um [incidente](/incidents/{incident}).',
    'IncidentClosed outcome=false-alarm': '{by} encerrou um [incidente](/incidents/{incident}) como falso alarme.',
    IncidentClosed: '{by} encerrou um [incidente](/incidents/{incident}).',
    AlarmPlanSaved: '{by} guardou um [plano de alarme](/incidents/plans?site={site}).',
    EmergencyNumberSet: '{actor} definiu o {number} como número de emergência.',
  },
};
