package cases

import (
	"context"
	"slices"

	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// DocumentKind returns a kind of document by its key.
func (s *Service) DocumentKind(key string) (document.Kind, error) {
	i := slices.IndexFunc(s.DocumentKinds, func(k document.Kind) bool { return k.Key == key })
	if i < 0 {
		known := slicex.Map(s.DocumentKinds, func(k document.Kind) Choice { return Choice{k.Key, k.Title} })
		return document.Kind{}, WithChoices(procedure.Errorf(procedure.NotFound, "document.kind", "未找到该类文书。"), known)
	}
	return s.DocumentKinds[i], nil
}

// LoadDocumentCase returns the data from which a case's documents are filled, without what the user may not read.
func (s *Service) LoadDocumentCase(ctx context.Context, loaded Loaded) (c document.Case, err error) {
	c = document.Case{Case: loaded.Case, Procedure: loaded.Proc, Tasks: loaded.Tasks, Units: loaded.Who.Units()}
	if c.Hidden, err = loaded.HiddenFields(); err != nil {
		return c, err
	}

	current, err := s.Reader.CaseForm(ctx, c.Number)
	if err != nil {
		return c, err
	}
	if c.Form, err = omitMembers(withoutNames(current, loaded.Withheld.Names), c.Hidden); err != nil {
		return c, err
	}

	events, err := s.Reader.Events(ctx, c.Number, 0, 0)
	if err != nil {
		return c, err
	}
	if _, err := s.FilterEventAttachments(ctx, loaded, events, c.Hidden); err != nil {
		return c, err
	}

	hidesHashes, err := s.HidesHashes(ctx, loaded, c.Hidden)
	if err != nil {
		return c, err
	}

	for _, e := range events {
		if hidesHashes {
			e = loaded.EventWithoutWithheld(e)
		} else {
			e = loaded.conceal.applyToEvent(e) // an auditor's papers are reworded too
		}
		if e, err = RedactEvent(e, c.Hidden); err != nil {
			return c, err
		}
		c.Events = append(c.Events, e)
	}

	if c.Notices, err = s.CaseNotices(ctx, loaded.Case.Number); err != nil {
		return c, err
	}
	for i, n := range c.Notices {
		c.Notices[i] = s.DisplayedNotice(loaded.Proc, n)
	}

	return c, nil
}
