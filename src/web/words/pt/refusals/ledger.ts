// The refusals of src/custody/ledger, in Portuguese.
export const ledger = {
  TraceTooLarge:
    'Este percurso passa por mais de 100 000 movimentos. Escolha um momento anterior, ou siga os movimentos um a um.',
  HistoryTooLong:
    'Este histórico tem mais de 20 000 movimentos, demasiados para um documento. Descarregue-o por partes, com «after» e «asOf».',
};
