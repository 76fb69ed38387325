import type { INestApplication } from '@nestjs/common';
import { DocumentBuilder, SwaggerModule } from '@nestjs/swagger';

/** Swagger UI at /swagger. The browser loads Biolithic's core file, since the whole one is too large for it. */
export function addSwaggerUi(app: INestApplication): void {
  const own = () =>
    SwaggerModule.createDocument(app, new DocumentBuilder().setTitle('The gate').addBearerAuth().build());
  SwaggerModule.setup('swagger', app, own, {
    explorer: true,
    swaggerOptions: {
      urls: [
        { name: 'Biolithic', url: '/openapi-core.json' },
        { name: 'The gate', url: '/swagger-json' },
      ],
    },
  });
}
