// The refusals of src/network, in Portuguese.
export const network = {
  MayNotMarkGates: 'Só os fiéis de armazém e os administradores podem marcar portões. Peça a um deles.',
  NotOurPlace:
    'Este local pertence a uma entidade externa. Escolha um local da comunidade, de uma instalação ou de um membro.',
  NoSuchLabel:
    'Nenhum lote ou contentor tem esta etiqueta. Verifique o número do lote ou o nome do contentor. Se estiver certo, fale com um fiel de armazém antes de deixar sair a carga.',
  LabelNotUnique: 'Há vários lotes ou contentores com este número ou nome. Leia a etiqueta com a câmara.',
};
