// The refusals of src/custody/tickets, in Portuguese.
export const tickets = {
  MayNotTakeInFile: 'Só os fiéis de armazém podem importar um ficheiro. Entregue-o a um deles.',
  InvalidTicketFile: 'Há linhas ilegíveis neste ficheiro. Nada foi registado. Corrija-as e volte a carregá-lo.',
  TicketFileUnclear:
    'Este ficheiro deixa perguntas em aberto. Nada foi registado. Volte a enviá-lo com as suas respostas.',
  TicketFileTooLarge:
    'Este ficheiro é demasiado grande. Pode ter até 20 000 linhas e 4 MiB. Exporte um período mais curto.',
  TicketFileIncomplete: 'Só chegou uma parte do ficheiro. Nada foi registado. Volte a carregá-lo.',
};
