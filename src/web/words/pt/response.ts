// Who does what in an incident.
import type { Words } from '../en/index.ts';

export const response: Words['response'] = {
  title: 'Quem faz o quê',
  none: 'Ainda não há tarefas. Escreva o que é preciso fazer, para que alguém possa tratar disso.',
  status: {
    open: 'Ainda ninguém.',
    taken: (name, due) => `${name} dá notícias até ${due}.`,
    yours: (due) => `Ficou de dar notícias até ${due}.`,
    overdue: (name, due) => `${name} não deu notícias até ${due}.`,
    yoursOverdue: (due) => `Não deu notícias até ${due}.`,
    done: (name, when) => `Feito. ${name}, ${when}.`,
    unfinished: 'Estava por concluir quando o incidente foi encerrado.',
  },
  erased: 'Este relato foi apagado.',
  whenReport: 'Quando dá notícias?',
  reportIn: (n) => `Notícias em ${n < 60 ? `${n} min` : `${n / 60} h`}`,
  done: 'Está feito',
  add: {
    title: 'Adicionar uma tarefa',
    fields: { title: { label: 'O que é preciso fazer?' } },
    consequence: 'Qualquer membro pode assumi-la.',
    submit: 'Adicionar',
  },
  take: {
    title: 'Assumir esta tarefa',
    fields: { minutes: { label: 'Dentro de quantos minutos dá notícias?' } },
    consequence: 'Se não der notícias até lá, a tarefa volta a ficar livre para os outros.',
    submit: 'Eu trato disso',
  },
  report: {
    title: 'Dar notícias',
    fields: {
      report: { label: 'Como está a correr?' },
      minutes: { label: 'Dentro de quantos minutos volta a dar notícias?' },
    },
    consequence: 'A tarefa continua a ser sua. Todos os membros podem ler o seu relato.',
    submit: 'Enviar relato',
  },
  finish: {
    title: 'Marcar como feita',
    fields: { report: { label: 'O que devem os outros saber?' } },
    consequence: 'A tarefa aparece como feita, com o seu nome.',
    submit: 'Está feito',
  },
  giveBack: {
    title: 'Devolver a tarefa',
    fields: {},
    consequence: 'A tarefa volta a ficar livre, para que outra pessoa a possa assumir.',
    submit: 'Devolver a tarefa',
  },
  countdown: {
    title: 'Tempo restante',
    hours: 'h',
    minutes: 'min',
    alarm: 'Primeiro alarme',
    ranOut: 'O tempo esgotou-se',
    closed: 'O incidente foi encerrado antes de o tempo acabar',
    stopped: 'A contagem decrescente foi parada a tempo',
    was: (end, loss) => `Estava marcada para ${end}: ${loss}`,
    ask: 'O tempo aperta? Inicie uma contagem decrescente',
    change: 'Alterar a contagem',
    another: 'Iniciar outra contagem',
    set: {
      title: 'Iniciar uma contagem decrescente',
      fields: {
        loss: { label: 'O que se perde quando chegar a zero?', hint: 'Por exemplo: A cultura-mãe morre' },
        endsAt: { label: 'Quando se esgota o tempo?' },
      },
      consequence: 'A contagem aparece no topo da página do incidente. Qualquer membro pode alterá-la ou pará-la.',
      submit: 'Iniciar a contagem',
    },
    stop: {
      title: 'Parar a contagem',
      fields: {},
      consequence: 'Pare-a quando o perigo tiver passado. O incidente continua aberto.',
      submit: 'Parar a contagem',
    },
  },
  today: {
    yours: (task) => `A sua tarefa: ${task}`,
    report: 'Dar notícias ou concluir',
    openAgain: (task, why) => `«${task}» está outra vez livre. ${why}`,
    take: 'Ver a tarefa',
  },
  acts: {
    CountdownSet: 'Iniciou uma contagem decrescente',
    CountdownStopped: 'Parou uma contagem decrescente',
    IncidentTaskAdded: 'Adicionou uma tarefa a um incidente',
    IncidentTaskTaken: 'Assumiu uma tarefa',
    IncidentTaskReported: 'Deu notícias sobre uma tarefa',
    IncidentTaskFinished: 'Marcou uma tarefa como feita',
    IncidentTaskGivenBack: 'Devolveu uma tarefa',
  },
  recordSentences: {
    CountdownSet:
      '{by} marcou a contagem decrescente de um [incidente](/incidents/{incident}) para {endsAt}: «{loss}».',
    CountdownStopped: '{by} parou a contagem decrescente de um [incidente](/incidents/{incident}).',
    IncidentTaskAdded: '{by} adicionou a tarefa «{title}» a um [incidente](/incidents/{incident}).',
    IncidentTaskTaken: '{by} assumiu a [tarefa](/incidents/{incident}) «{title}».',
    IncidentTaskReported: '{by} deu notícias sobre a [tarefa](/incidents/{incident}) «{title}».',
    IncidentTaskFinished: '{by} marcou a [tarefa](/incidents/{incident}) «{title}» como feita.',
    IncidentTaskGivenBack: '{by} devolveu a [tarefa](/incidents/{incident}) «{title}».',
    IncidentTaskOverdue:
      'A [tarefa](/incidents/{incident}) «{title}» voltou a ficar livre porque {by} não deu notícias a tempo.',
  },
};
