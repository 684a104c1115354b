import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { WhatIf } from "./WhatIf";

/** The forecast of a running case. */
export default function CaseForecast({ number, step }: { number: string; step?: string }) {
  return (
    <WhatIf
      step={step}
      of={keys.case(number, "forecast")}
      ask={(assumed) =>
        data(api.POST("/api/v1/cases/{number}/forecast", { params: { path: { number } }, body: { assumed } }))
      }
    />
  );
}
