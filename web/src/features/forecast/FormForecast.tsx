import { Button, Drawer, Grid } from "antd";
import { lazy, Suspense, useState } from "react";
import { api, data } from "../../api/client";
import type { FormData } from "../../api/types";

const WhatIf = lazy(() => import("./WhatIf").then((m) => ({ default: m.WhatIf })));

/** The forecast of an application that is not filed yet. */
export function FormForecast({ kind, form }: { kind: string; form: FormData }) {
  const [open, setOpen] = useState(false);
  const wide = Grid.useBreakpoint().md;
  return (
    <>
      <Button onClick={() => setOpen(true)}>推算办结日期</Button>
      <Drawer open={open} onClose={() => setOpen(false)} title="日程推算" size={wide ? 740 : "100%"} destroyOnHidden>
        <Suspense>
          <WhatIf
            of={["forecast", kind, form]}
            ask={(assumed) =>
              data(
                api.POST("/api/v1/procedures/{kind}/forecast", { params: { path: { kind } }, body: { form, assumed } }),
              )
            }
          />
        </Suspense>
      </Drawer>
    </>
  );
}
