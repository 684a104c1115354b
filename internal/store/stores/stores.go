// Package stores joins package store and the stores below it on one database. Their methods are promoted, so one value
// satisfies the interface that a service declares for its queries.
package stores

import (
	"context"
	"errors"

	"gongzhi/internal/store"
	"gongzhi/internal/store/awaitedstore"
	"gongzhi/internal/store/documentstore"
	"gongzhi/internal/store/feedbackstore"
	"gongzhi/internal/store/idempotencystore"
	"gongzhi/internal/store/liststore"
	"gongzhi/internal/store/notifystore"
	"gongzhi/internal/store/opsstore"
	"gongzhi/internal/store/paymentstore"
	"gongzhi/internal/store/peoplestore"
	"gongzhi/internal/store/querystore"
	"gongzhi/internal/store/registerstore"
	"gongzhi/internal/store/restorestore"
	"gongzhi/internal/store/retentionstore"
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
	listStore      = liststore.Store
	notifyStore    = notifystore.Store
	opsStore       = opsstore.Store
	paymentStore   = paymentstore.Store
	peopleStore    = peoplestore.Store
	queryStore     = querystore.Store
	registerStore  = registerstore.Store
	restoreStore   = restorestore.Store
	retentionStore = retentionstore.Store
	systemStore    = systemstore.Store
	workplaceStore = workplacestore.Store

	awaitedReader   = awaitedstore.Reader
	documentReader  = documentstore.Reader
	feedbackReader  = feedbackstore.Reader
	listReader      = liststore.Reader
	notifyReader    = notifystore.Reader
	opsReader       = opsstore.Reader
	paymentReader   = paymentstore.Reader
	peopleReader    = peoplestore.Reader
	queryReader     = querystore.Reader
	registerReader  = registerstore.Reader
	restoreReader   = restorestore.Reader
	retentionReader = retentionstore.Reader
	systemReader    = systemstore.Reader
	workplaceReader = workplacestore.Reader
)

// Store reads and writes all tables but those of the features.
type Store struct {
	*Core
	*awaitedReader
	*documentStore
	*feedbackStore
	*keyStore
	*listStore
	*notifyStore
	*opsStore
	*paymentStore
	*peopleStore
	*queryStore
	*registerStore
	*restoreStore
	*retentionStore
	*systemStore
	*workplaceStore
}

// Reader has the methods of Store that only read.
type Reader struct {
	*store.Reader
	*awaitedReader
	*documentReader
	*feedbackReader
	*listReader
	*notifyReader
	*opsReader
	*paymentReader
	*peopleReader
	*queryReader
	*registerReader
	*restoreReader
	*retentionReader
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
		awaitedReader:  awaitedstore.NewReader(core.Reader()),
		documentStore:  documentstore.New(core),
		feedbackStore:  feedbackstore.New(core),
		keyStore:       idempotencystore.New(core),
		listStore:      liststore.New(core),
		notifyStore:    notifystore.New(core, people.Reader),
		opsStore:       opsstore.New(core, people),
		paymentStore:   paymentstore.New(core),
		peopleStore:    people,
		queryStore:     querystore.New(core),
		registerStore:  registerstore.New(core),
		restoreStore:   restorestore.New(core),
		retentionStore: retentionstore.New(core),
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
		awaitedReader:   s.awaitedReader,
		documentReader:  s.documentStore.Reader,
		feedbackReader:  s.feedbackStore.Reader,
		listReader:      s.listStore.Reader,
		notifyReader:    s.notifyStore.Reader,
		opsReader:       s.opsStore.Reader,
		paymentReader:   s.paymentStore.Reader,
		peopleReader:    s.peopleStore.Reader,
		queryReader:     s.queryStore.Reader,
		registerReader:  s.registerStore.Reader,
		restoreReader:   s.restoreStore.Reader,
		retentionReader: s.retentionStore.Reader,
		systemReader:    s.systemStore.Reader,
		workplaceReader: s.workplaceStore.Reader,
	}
}
