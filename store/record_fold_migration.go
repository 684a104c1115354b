package store

import "gongzhi/procedure"

// caseMigrated gives a case and its open tasks another version of their definition. Tasks that have ended keep theirs.
func caseMigrated(f *fold, e procedure.Event, p procedure.Migrated) error {
	f.c.Version = p.To
	for _, renewed := range p.Tasks {
		t, err := f.task(e, renewed.Task)
		if err != nil {
			return err
		}
		t.Version, t.Title, t.Does, t.Returns = p.To, renewed.Title, renewed.Does, renewed.Returns
		if len(renewed.Options) > 0 {
			t.Options = renewed.Options
		}
		s, err := f.stages.change(stageKey(t.Stage, t.Round))
		if err != nil {
			return err
		}
		if s != nil {
			s.Title, s.Segment, f.c.Segment = renewed.Title, renewed.Segment, renewed.Segment
		}
	}
	return nil
}
