// The refusals of src/incidents/response, in Portuguese.
export const response = {
  MayNotRespond:
    'Só os membros no pleno gozo dos seus direitos podem trabalhar num incidente. Conte a um membro o que sabe.',
  CountdownInThePast: 'Essa hora já passou. Escolha outra mais tarde.',
  NoCountdownRunning: 'Este incidente não tem nenhuma contagem decrescente em curso. Não precisa de fazer nada.',
  TooManyTasks: 'Este incidente já tem 100 tarefas por concluir. Conclua algumas antes de adicionar mais.',
  NoSuchTask: 'Esta tarefa não foi encontrada. Procure-a na página do incidente.',
  TaskFinished: 'Esta tarefa já está feita. Se faltar alguma coisa, adicione uma nova.',
  TaskTaken: 'Alguém já assumiu esta tarefa. Volte ao incidente para ver o que ainda está livre.',
  NotYourTask:
    'Neste momento, esta tarefa não é sua. Se não deu notícias a tempo, voltou a ficar livre. Assuma-a outra vez na página do incidente ou marque-a como feita.',
  NoTaskOverdue: 'Não há notícias em atraso. O serviço trata disto automaticamente.',
};
