// The refusals of src/alerts, in Portuguese.
export const alerts = {
  TooManyAlertDevices: 'Já recebe alertas em dez dispositivos. Desative-os primeiro num deles.',
  AlertsAlreadyOff: 'Os alertas já estão desativados nesse dispositivo. Não precisa de fazer mais nada.',
  AlertTakenElsewhere:
    'Outra réplica está a enviar este alerta. O serviço trata disso automaticamente, pelo que não precisa de fazer nada.',
};
