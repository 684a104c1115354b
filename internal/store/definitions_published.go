package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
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
	failures  map[procedure.Kind]error // why a definition's later versions are missing
}

func newPublishedCache(compiled []procedure.Procedure) *publishedCache {
	p := &publishedCache{compiled: compiled}
	p.last.Store(&edition{catalogue: compiled})
	return p
}

// Catalog returns the built-in procedures, followed by the newest version of each definition that a
// district has published.
func (r *Reader) Catalog() []procedure.Procedure { return r.published.last.Load().catalogue }

// BuiltInProcedures returns the procedures that are written in Go. The caller must not change them.
func (r *Reader) BuiltInProcedures() []procedure.Procedure { return r.published.compiled }

// PublishedVersions returns the cached versions of each definition, oldest first. The caller must not change them.
func (r *Reader) PublishedVersions() map[procedure.Kind][]*flow.Published {
	return r.published.last.Load().versions
}

// ReloadPublished reloads the definitions that any process has published or retired since the last call. Its
// error names those with a version that cannot be read, which keep the versions before it.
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
	next := &edition{
		versions:  map[procedure.Kind][]*flow.Published{},
		catalogue: slices.Clip(r.published.compiled),
		failures:  map[procedure.Kind]error{},
	}

	name := func(head definitionRow) string { return "事项 " + head.Kind }
	err = each.Do(ctx, heads, name, func(head definitionRow) error {
		kind := procedure.Kind(head.Kind)
		versions, err := r.readNewVersions(ctx, head, old.versions[kind])
		next.failures[kind] = err
		if len(versions) > 0 {
			newest := versions[len(versions)-1].Procedure
			newest.Retired = head.Retired
			next.versions[kind] = versions
			next.catalogue = append(next.catalogue, newest)
		}
		return err
	})

	if each.IgnoreBadItems(err) == nil { // otherwise the later definitions are missing
		r.published.last.Store(next)
	}
	return err
}

// readNewVersions returns the known versions of a definition with those that follow them. With an error it returns
// those before the first that cannot be read.
func (r *Reader) readNewVersions(
	ctx context.Context, head definitionRow, known []*flow.Published,
) ([]*flow.Published, error) {
	versions := slices.Clip(known)
	if len(versions) > 0 && versions[0].Procedure.District != head.District { // its street has joined a district
		versions = nil
	}
	if len(versions) >= head.Version {
		return versions, nil
	}

	var rows []definitionVersionRow
	err := r.db.Read(ctx).Where("kind = ? AND version > ?", head.Kind, len(versions)).Order("version").Find(&rows).Error
	if err != nil {
		return versions, fmt.Errorf("read the versions of %s: %w", head.Kind, err)
	}

	for _, row := range rows {
		v, err := flow.Publish([]byte(row.Body), head.District, procedure.Kind(head.Kind), row.Version)
		if err != nil {
			return versions, err
		}
		versions = append(versions, v)
	}
	return versions, nil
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

	err := each.IgnoreBadItems(r.ReloadPublished(ctx))
	if p := known(); p != nil {
		return p, nil
	}
	return nil, cmp.Or(err, r.published.last.Load().failures[kind])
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

// BuiltInProcedure returns the built-in procedure of a kind, or an empty one. The caller must not change it.
func (r *Reader) BuiltInProcedure(k procedure.Kind) *procedure.Procedure {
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
