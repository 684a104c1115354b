package projection

import "gongzhi/internal/procedure"

// foldCaseMigrated gives a case and its open tasks another version of their definition. Tasks that have
// ended keep theirs.
func foldCaseMigrated(f *Fold, e procedure.Event, p procedure.Migrated) error {
	f.Doc.Version = p.To
	if e.CarriedForm() != nil {
		f.Doc.Amended = append(f.Doc.Amended, e.Seq)
	}

	for _, renewed := range p.Tasks {
		t, err := f.editTask(e, renewed.Task)
		if err != nil {
			return err
		}

		t.Version = p.To
		t.Title = renewed.Title
		t.Does = renewed.Does
		t.Returns = renewed.Returns
		if len(renewed.Options) > 0 {
			t.Options = renewed.Options
		}

		s, err := f.stages.edit(StageKey(t.Stage, t.Round))
		if err != nil {
			return err
		}
		if s != nil {
			s.Title = renewed.Title
			s.Segment = renewed.Segment
			f.Doc.Segment = renewed.Segment
		}
	}

	return nil
}
