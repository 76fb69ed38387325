// The refusals of src/custody/intake, in European Portuguese.
export const intake = {
  ImprobableLoad:
    'Esta quantidade é improvável para uma só carga. Verifique a balança e a unidade. Se estiver certa, confirme-a.',
  TareNeedsMass: 'A tara só se aplica a pesos. Use quilogramas ou toneladas, ou não indique a tara.',
  TareTooHeavy: 'A balança não marca mais do que a tara. Verifique a leitura e o contentor ou veículo que escolheu.',
  NoSuchTare:
    'Este contentor ou veículo não está na lista. Pode ter sido removido ou pesado de novo. Atualize a lista.',
  NoSuchMatter: 'Este caso em aberto não foi encontrado. Verifique a ligação ou procure-o na lista.',
  MatterResolvedAlready: 'Este caso já foi resolvido. Atualize a página para ver como.',
};
