import { api, data } from "../../api/client";
import { keys } from "../../api/keys";
import { WhatIf } from "./WhatIf";

/** The forecast of a running case. */
export default function CaseForecast({ number }: { number: string }) {
  return (
    <WhatIf
      of={keys.case(number, "forecast")}
      ask={(assumed) =>
        data(api.POST("/api/v1/cases/{number}/forecast", { params: { path: { number } }, body: { assumed } }))
      }
    />
  );
}
