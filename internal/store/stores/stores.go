// Package stores joins package store and the stores below it on one database. Their methods are promoted, so one value
// satisfies the interface that a service declares for its queries.
package stores

import (
	"context"
	"errors"

	"gongzhi/internal/store"
	"gongzhi/internal/store/documentstore"
	"gongzhi/internal/store/feedbackstore"
	"gongzhi/internal/store/idempotencystore"
	"gongzhi/internal/store/notifystore"
	"gongzhi/internal/store/opsstore"
	"gongzhi/internal/store/peoplestore"
	"gongzhi/internal/store/systemstore"
	"gongzhi/internal/store/workplacestore"
)

// Core is the store of the event log and its projections, on which the stores of the features are built.
type Core = store.Store

// The aliases give the embedded fields distinct names.
type (
	documentStore  = documentstore.Store
	feedbackStore  = feedbackstore.Store
	keyStore       = idempotencystore.Store
	notifyStore    = notifystore.Store
	opsStore       = opsstore.Store
	peopleStore    = peoplestore.Store
	systemStore    = systemstore.Store
	workplaceStore = workplacestore.Store

	documentReader  = documentstore.Reader
	feedbackReader  = feedbackstore.Reader
	notifyReader    = notifystore.Reader
	opsReader       = opsstore.Reader
	peopleReader    = peoplestore.Reader
	systemReader    = systemstore.Reader
	workplaceReader = workplacestore.Reader
)

// Store reads and writes all tables but those of the features.
type Store struct {
	*Core
	*documentStore
	*feedbackStore
	*keyStore
	*notifyStore
	*opsStore
	*peopleStore
	*systemStore
	*workplaceStore
}

// Reader has the methods of Store that only read.
type Reader struct {
	*store.Reader
	*documentReader
	*feedbackReader
	*notifyReader
	*opsReader
	*peopleReader
	*systemReader
	*workplaceReader
}

// Open opens a migrated database, like store.Open.
func Open(ctx context.Context, o store.Options) (*Store, error) {
	core, err := store.Open(ctx, o)
	if err != nil {
		return nil, err
	}
	return newStore(core), nil
}

// Unopened returns a store without a database, like store.Unopened.
func Unopened() *Store { return newStore(store.Unopened()) }

func newStore(core *store.Store) *Store {
	systems := systemstore.New(core)
	people := peoplestore.New(core, systems.Reader)
	return &Store{
		Core:           core,
		documentStore:  documentstore.New(core),
		feedbackStore:  feedbackstore.New(core),
		keyStore:       idempotencystore.New(core),
		notifyStore:    notifystore.New(core, people.Reader),
		opsStore:       opsstore.New(core, people),
		peopleStore:    people,
		systemStore:    systems,
		workplaceStore: workplacestore.New(core.DB()),
	}
}

// ClearLeftovers deletes the expired rows of all stores.
func (s *Store) ClearLeftovers(ctx context.Context) error {
	return errors.Join(s.peopleStore.ClearLeftovers(ctx), s.PruneMessages(ctx))
}

// Reader returns the part of the store that cannot write.
func (s *Store) Reader() *Reader {
	return &Reader{
		Reader:          s.Core.Reader(),
		documentReader:  s.documentStore.Reader,
		feedbackReader:  s.feedbackStore.Reader,
		notifyReader:    s.notifyStore.Reader,
		opsReader:       s.opsStore.Reader,
		peopleReader:    s.peopleStore.Reader,
		systemReader:    s.systemStore.Reader,
		workplaceReader: s.workplaceStore.Reader,
	}
}
