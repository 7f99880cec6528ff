// lint_openapi.mjs FILE: prints what Redocly's strict rules find in an OpenAPI file.
import { createConfig, lint } from '@redocly/openapi-core';

const problems = await lint({ ref: process.argv[2], config: await createConfig({ extends: ['recommended-strict'] }) });
for (const { ruleId, message, location } of problems) console.log(ruleId, message, location[0]?.pointer);
