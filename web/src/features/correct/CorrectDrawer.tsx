import { Drawer, Grid } from "antd";
import type { CaseDetail, Filing } from "../../api/types";
import { useMe } from "../../app/session";
import { Loaded } from "../../components/Loaded";
import { useCorrections } from "./api";
import { CorrectForm } from "./CorrectForm";
import { forgetKeptCorrection, keptCorrectionKey } from "./keptCorrection";

interface Props {
  detail: CaseDetail;
  /** The field to begin with. Without a field of that name, the user chooses one. */
  field: string;
  onClose: () => void;
}

/** The drawer in which values of a case are corrected (更正). */
export default function CorrectDrawer({ detail, field, onClose }: Props) {
  const { lg } = Grid.useBreakpoint();
  const query = useCorrections(detail.case.number);
  const keptAt = keptCorrectionKey(useMe().user.id, detail.case.number);
  const close = () => {
    forgetKeptCorrection(keptAt);
    onClose();
  };

  return (
    <Drawer
      open
      onClose={close}
      size={lg ? 960 : "100%"}
      mask={{ closable: false }}
      keyboard={false} // Escape closes the list of a control, and must not discard what was typed
      title={
        <>
          更正：{detail.case.title}
          <p className="muted correct-about">{detail.case.number} · 原内容和更正原因均保留在办理记录中</p>
        </>
      }
    >
      <Loaded query={query} rows={8}>
        {(view) => (
          <CorrectForm
            key={keptAt}
            detail={{ ...detail, filing: (view.filing as Filing | undefined) ?? detail.filing }}
            view={view}
            first={field}
            keptAt={keptAt}
            onClose={close}
          />
        )}
      </Loaded>
    </Drawer>
  );
}
