package store

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// publishedCache holds every version of every definition: each request needs the catalogue, and a
// version never changes.
type publishedCache struct {
	compiled []procedure.Procedure // those that are written in Go
	reading  sync.Mutex
	last     atomic.Pointer[edition]
}

// edition is an immutable snapshot of all published definitions.
type edition struct {
	versions  map[procedure.Kind][]*flow.Published // oldest first
	catalogue []procedure.Procedure
}

func newPublishedCache(compiled []procedure.Procedure) *publishedCache {
	p := &publishedCache{compiled: compiled}
	p.last.Store(&edition{catalogue: compiled})
	return p
}

// Catalog returns the built-in procedures, followed by the newest version of each definition that a
// district has published.
func (r *Reader) Catalog() []procedure.Procedure { return r.published.last.Load().catalogue }

// ReloadPublished reloads the definitions that any process has published or retired since the last call.
func (r *Reader) ReloadPublished(ctx context.Context) error {
	r.published.reading.Lock()
	defer r.published.reading.Unlock()
	var heads []definitionRow

	err := r.db.Read(ctx).
		Select("kind", "district", "version", "retired").
		Where("version > 0").
		Order("kind").
		Find(&heads).Error
	if err != nil {
		return fmt.Errorf("read what is published: %w", err)
	}

	old := r.published.last.Load()
	next := &edition{versions: map[procedure.Kind][]*flow.Published{}, catalogue: slices.Clip(r.published.compiled)}
	for _, head := range heads {
		kind := procedure.Kind(head.Kind)
		versions := slices.Clip(old.versions[kind])
		if len(versions) > 0 && versions[0].Procedure.District != head.District { // its street has joined a district
			versions = nil
		}

		if len(versions) < head.Version {
			var rows []definitionVersionRow
			err := r.db.Read(ctx).
				Where("kind = ? AND version > ?", head.Kind, len(versions)).
				Order("version").
				Find(&rows).Error
			if err != nil {
				return fmt.Errorf("read the versions of %s: %w", kind, err)
			}
			for _, row := range rows {
				v, err := flow.Publish([]byte(row.Body), head.District, kind, row.Version)
				if err != nil {
					return err
				}
				versions = append(versions, v)
			}
		}

		newest := versions[len(versions)-1].Procedure
		newest.Retired = head.Retired
		next.versions[kind], next.catalogue = versions, append(next.catalogue, newest)
	}

	r.published.last.Store(next)
	return nil
}

// Published returns one published version of a definition, or nil. It reloads the catalogue if that
// version is not cached.
func (r *Reader) Published(ctx context.Context, kind procedure.Kind, version int) (*flow.Published, error) {
	known := func() *flow.Published {
		if versions := r.published.last.Load().versions[kind]; version >= 1 && version <= len(versions) {
			return versions[version-1]
		}
		return nil
	}
	if p := known(); p != nil {
		return p, nil
	}
	err := r.ReloadPublished(ctx)
	return known(), err
}

// WithDefinitionText returns f with the Text of its definition, if any. It fails unless the published version
// matches f.Definition.
func (r *Reader) WithDefinitionText(ctx context.Context, f procedure.Filing) (procedure.Filing, error) {
	if f.Definition == "" {
		return f, nil
	}
	p, err := r.Published(ctx, f.Kind, f.Version)
	if err != nil {
		return f, err
	}
	if p == nil || p.Procedure.Definition != f.Definition {
		return f, fmt.Errorf("version %d of %s is not the one under which %s was filed", f.Version, f.Kind, f.Case)
	}
	f.Text = p.Text
	return f, nil
}

// builtIn returns the built-in procedure of a kind, or an empty one. The caller must not change it.
func (r *Reader) builtIn(k procedure.Kind) *procedure.Procedure {
	for i := range r.published.compiled {
		if p := &r.published.compiled[i]; p.Kind == k {
			return p
		}
	}
	return &procedure.Procedure{}
}

// KindName returns the present Chinese name of a procedure.
func (r *Reader) KindName(k procedure.Kind) string {
	if versions := r.published.last.Load().versions[k]; len(versions) > 0 {
		return versions[len(versions)-1].Procedure.Name
	}
	return r.kinds[k]
}
