// The refusals of src/custody/runs, in Portuguese.
export const runs = {
  NoSuchFacility: 'Não foi possível encontrar esta instalação. Escolha uma da lista.',
  MayNotManageFacility: 'Não pode alterar esta instalação. Peça a um administrador ou a quem a represente.',
  FacilityStateOutOfOrder: 'Esse estado não pode seguir-se ao atual. Escolha outro.',
  FacilityNotInUse: 'Esta instalação não está em funcionamento. Escolha outra ou peça que a ativem.',
  FacilityDoesNotTake: 'Esta instalação não aceita esse material. Escolha outra ou altere os seus dados.',
  MoreThanFits: 'Isso excede a capacidade da instalação. Verifique as quantidades ou registe várias produções.',
  NoSuchRecipe: 'A instalação não tem essa receita. Escolha outra ou continue sem receita.',
  TooManyRecipes: 'Esta instalação já tem 50 receitas. Retire uma que já não use.',
  MayNotRun:
    'Só os fiéis de armazém e quem representa a instalação podem registar ou corrigir produções. Peça a um deles.',
  NotAtFacility: 'Um destes lotes não está à guarda da instalação. Entregue-lho primeiro.',
  InputsOfSeveralOwners: 'Estes lotes têm proprietários diferentes. Registe uma produção para cada um.',
  RunIsIncomplete: 'Uma produção precisa de uma entrada e de um produto ou perda. Indique as quantidades em falta.',
  MassNeeded: 'Para o balanço, unidades e volumes também precisam de um peso. Indique-o.',
  MassContradictsQuantity: 'A quantidade e o peso contradizem-se. Indique o peso só para unidades e volumes.',
  MoreOutThanIn:
    'Os produtos e as perdas pesam mais do que o que entrou. Verifique as quantidades e registe os aditivos como lotes.',
  NoSuchRun: 'Não foi possível encontrar esta produção. Procure na página da instalação.',
  RunStruckOut: 'Esta produção foi anulada. Registe uma nova.',
  NotPartOfRun: 'Esse lote não fez parte da produção. Anule-a e registe-a de novo.',
  RunUnchanged: 'Esta correção não altera nada. Altere uma quantidade ou anule a produção.',
  RunIsBuiltOn: 'Um lote foi entretanto juntado ou usado. Recupere o material ou corrija primeiro esse registo.',
  RaiseOneLotAtATime: 'Vários destes lotes contam para a mesma quota ou parte. Aumente apenas um em cada correção.',
  RunCorrectionWaits: 'Há outra correção pendente. Peça a confirmação ou descarte-a primeiro.',
  NothingWaitsOnRun: 'Já não há nada pendente. Atualize a página.',
  NotASecondForRun: 'É precisa uma segunda pessoa. Peça a outro fiel de armazém ou, se não houver, a um administrador.',
};
