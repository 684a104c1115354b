package cases

import (
	"context"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Exportable returns a case and the names of its private fields, if the session may read them all. Erasure does not lift the refusal:
// an archive has the hashes, and those of earlier releases can confirm a guess of an erased value.
func (s *Service) Exportable(ctx context.Context, number string) (record.Case, []string, error) {
	m, err := s.loadForReading(ctx, number)
	if err != nil {
		return record.Case{}, nil, err
	}
	hidden, err := m.hidden()
	if err != nil {
		return record.Case{}, nil, err
	}
	if len(hidden) > 0 {
		return record.Case{}, nil, procedure.Errorf(procedure.Forbidden, "archive.hidden",
			"这件办件有您的岗位不能看的保密栏目，即使已经到期删除，您也不能导出。档案请%s导出。", strings.Join(m.exporters(), "、"))
	}
	private, err := m.proc.Private()
	return m.Case, slices.Sorted(maps.Keys(private)), err
}

// exporters names those who read every private field of the case.
func (m Loaded) exporters() (names []string) {
	if m.Case.Initiator != procedure.ResidentOf("").User {
		names = append(names, "发起单位")
	}
	for _, t := range m.Tasks {
		stage, known := m.proc.Stage(t.Stage)
		name := "办理「" + stage.Title + "」的岗位"
		if hidden, _ := m.proc.Hidden([]string{t.Stage}); known && len(hidden) == 0 && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return append(names, "督查或者审计")
}
