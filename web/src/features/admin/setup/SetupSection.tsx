import { CheckOutlined } from "@ant-design/icons";
import { useQuery } from "@tanstack/react-query";
import { Button, Select } from "antd";
import { api, data } from "../../../api/client";
import { Loaded } from "../../../components/Loaded";
import { useFilters } from "../../../components/useFilters";
import { type Setup, setupKey } from "../postTypes";
import { Items } from "./Items";
import { PeopleStep } from "./PeopleStep";
import { ProceduresStep } from "./ProceduresStep";
import { RulesStep } from "./RulesStep";
import { StaffStep } from "./StaffStep";
import "./steps.css";

const bodies = { staff: StaffStep, procedures: ProceduresStep, rules: RulesStep, people: PeopleStep };

/** The wizard that sets up a new district in four steps. */
export function SetupSection() {
  const [search, set] = useFilters();
  const district = search.get("district") ?? undefined;
  const query = useQuery({
    queryKey: [...setupKey, district],
    queryFn: () => data(api.GET("/api/v1/setup", { params: { query: { district } } })),
    staleTime: 0,
  });
  return (
    <Loaded query={query} rows={8}>
      {(setup) => (
        <div className="admin-pad stack">
          {setup.districts.length > 1 && (
            <Select
              aria-label="所属区"
              className="setup-district"
              value={setup.district}
              onChange={(code) => set({ district: code, step: undefined })}
              options={setup.districts.map((d) => ({ value: d.code, label: d.name }))}
            />
          )}
          {setup.district ? <Steps key={setup.district} setup={setup} /> : <Items items={setup.items} />}
        </div>
      )}
    </Loaded>
  );
}

/** One step is open: the one named in the address, or else the first that is not done. */
function Steps({ setup }: { setup: Setup }) {
  const [search, set] = useFilters();
  const { steps } = setup;
  const open = search.get("step") ?? steps.find((step) => !step.done)?.key;
  return (
    <>
      <p className="muted" role="status">
        已完成 {steps.filter((step) => step.done).length}/{steps.length}
      </p>
      <ol>
        {steps.map(({ key, title, text, done }, i) => {
          const Body = bodies[key];
          return (
            <li key={key} className="setup-step" data-done={done} aria-current={key === open ? "step" : undefined}>
              <span className="setup-mark">{done ? <CheckOutlined aria-label="已完成" /> : i + 1}</span>
              <div>
                <h2>{title}</h2>
                <p className="muted">{text}</p>
              </div>
              {key === open ? (
                <div className="setup-body stack">
                  <Body setup={setup} onNext={() => set({ step: steps[i + 1]?.key })} />
                </div>
              ) : (
                <Button aria-label={`${done ? "查看" : "去设置"}：${title}`} onClick={() => set({ step: key })}>
                  {done ? "查看" : "去设置"}
                </Button>
              )}
            </li>
          );
        })}
      </ol>
    </>
  );
}
