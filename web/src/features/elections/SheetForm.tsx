import { Alert, Button, Checkbox, Input, InputNumber } from "antd";
import { useId, useState } from "react";
import { ApiError, errorMessage } from "../../api/errors";
import type { CountSheetView, ElectionBallot } from "../../api/types";
import { useIdempotencyKey } from "../../api/useIdempotencyKey";
import { useCount } from "./api";
import { blank, type Figures, inputOf, missingIn, type OfficeFigures, type OtherFigures, replaced } from "./sheet";

interface Props {
  number: string;
  ballot: ElectionBallot;
  sheet: CountSheetView;
  onDone: () => void;
}

/** The form for entering a count sheet, in the order of the paper sheet. */
export function SheetForm({ number, ballot, sheet, onDone }: Props) {
  const [figures, setFigures] = useState<Figures>(() => blank(ballot, sheet.mine));
  const [problem, setProblem] = useState<string>();
  const { header, answered } = useIdempotencyKey();
  const count = useCount(number, ballot.n);
  const set = (more: Partial<Figures>) => setFigures((old) => ({ ...old, ...more }));
  const setOffice = (i: number, office: OfficeFigures) => set({ offices: replaced(figures.offices, i, office) });

  const submit = async () => {
    const missing = missingIn(figures);
    if (missing) {
      setProblem(missing);
      return;
    }
    const body = { ...inputOf(sheet.station, figures), third: sheet.entered.length === 2 && !sheet.mine };
    try {
      await count.mutateAsync({ body, header: header(body) });
      answered();
      onDone();
    } catch (error) {
      if (!(error instanceof ApiError && error.unknown)) {
        answered();
      }
      setProblem(errorMessage(error));
    }
  };

  return (
    <form
      className="count-form stack"
      aria-label={`${sheet.station}的计票单`}
      onSubmit={(e) => {
        e.preventDefault();
        void submit();
      }}
    >
      <h3>{sheet.station}的计票单</h3>
      <div className="count-numbers">
        <Count label="发出选票" value={figures.issued} onChange={(issued) => set({ issued })} />
        <Count label="收回选票" value={figures.returned} onChange={(returned) => set({ returned })} />
      </div>
      {figures.offices.map((o, i) => (
        <Office key={o.office} of={o} onChange={(office) => setOffice(i, office)} />
      ))}
      {problem && <Alert type="warning" showIcon role="alert" title={problem} />}
      <div className="row">
        <Button type="primary" htmlType="submit" loading={count.isPending}>
          提交计票单
        </Button>
        <Button onClick={onDone}>取消</Button>
      </div>
    </form>
  );
}

interface CountProps {
  label: string;
  /** What stands above it already needs no second label. */
  quiet?: boolean;
  value: number | null;
  onChange: (n: number | null) => void;
}

function Count({ label, quiet, value, onChange }: CountProps) {
  const id = useId();
  return (
    <div className="field">
      <label htmlFor={id} className={quiet ? "visually-hidden" : undefined}>
        {label}
      </label>
      <InputNumber id={id} min={0} precision={0} value={value} onChange={onChange} />
    </div>
  );
}

function Office({ of: o, onChange }: { of: OfficeFigures; onChange: (o: OfficeFigures) => void }) {
  const other = (i: number, more: Partial<OtherFigures>) =>
    onChange({ ...o, others: o.others.map((p, n) => (n === i ? { ...p, ...more } : p)) });
  return (
    <fieldset className="count-office">
      <legend>{o.label}</legend>
      <div className="table-scroll">
        <table className="plain-table count-table">
          <thead>
            <tr>
              <th scope="col">姓名</th>
              <th scope="col">赞成</th>
              <th scope="col">反对</th>
              <th scope="col">弃权</th>
            </tr>
          </thead>
          <tbody>
            {o.votes.map((v, i) => (
              <tr key={v.name}>
                <th scope="row">{v.name}</th>
                {(["for", "against", "abstain"] as const).map((way) => (
                  <td key={way}>
                    <Count
                      quiet
                      label={`${o.label} ${v.name} ${{ for: "赞成", against: "反对", abstain: "弃权" }[way]}`}
                      value={v[way]}
                      onChange={(n) => onChange({ ...o, votes: replaced(o.votes, i, { ...v, [way]: n }) })}
                    />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {o.others.map((p, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: names change while they are typed
        <div key={i} className="row count-other">
          <Input
            aria-label={`${o.label} 另选他人 ${i + 1} 姓名`}
            placeholder="另选他人的姓名"
            value={p.name}
            maxLength={30}
            onChange={(e) => other(i, { name: e.target.value })}
          />
          <Count
            quiet
            label={`${o.label} 另选他人 ${i + 1} 得票`}
            value={p.for}
            onChange={(n) => other(i, { for: n })}
          />
          <Checkbox checked={p.woman} onChange={(e) => other(i, { woman: e.target.checked })}>
            女
          </Checkbox>
        </div>
      ))}
      <div className="count-numbers">
        <Count label="无效票" value={o.void} onChange={(n) => onChange({ ...o, void: n })} />
        <Count label="弃权票" value={o.blank} onChange={(n) => onChange({ ...o, blank: n })} />
        {o.office !== "recalled" && (
          <Button onClick={() => onChange({ ...o, others: [...o.others, { name: "", for: null, woman: false }] })}>
            加一位另选他人
          </Button>
        )}
      </div>
    </fieldset>
  );
}
