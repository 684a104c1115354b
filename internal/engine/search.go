package engine

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/api/operatorservice/v1"
	"go.temporal.io/api/serviceerror"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/temporal"

	"gongzhi/internal/procedure"
)

// EnableSearch enables search attributes for cases started from now on. It creates those that the namespace
// lacks, and waits up to 90 seconds until they work. If an operator has already created them, it needs no
// permission to create any.
func (e *Engine) EnableSearch(ctx context.Context, namespace string) error {
	ctx, cancel := context.WithTimeout(ctx, 90*time.Second) // its servers hear of new ones within a minute
	defer cancel()
	const word, words = enumspb.INDEXED_VALUE_TYPE_KEYWORD, enumspb.INDEXED_VALUE_TYPE_KEYWORD_LIST

	missing := map[string]enumspb.IndexedValueType{
		procedure.SearchUnit:    word,
		procedure.SearchDue:     word,
		procedure.SearchHolders: words,
		procedure.SearchStages:  words,
	}

	known := func(name string, _ enumspb.IndexedValueType) bool {
		_, err := e.client.CountWorkflow(ctx, &workflowservice.CountWorkflowExecutionsRequest{Query: name + " = '-'"})
		return err == nil
	}
	maps.DeleteFunc(missing, known)

	if len(missing) > 0 {
		err := e.addSearchAttributes(ctx, namespace, missing)
		if err != nil && !errors.As(err, new(*serviceerror.AlreadyExists)) {
			return fmt.Errorf(
				"无法建立检索属性 %v，请 Temporal 的管理员用 temporal operator search-attribute create 建立：%w",
				missing, err,
			)
		}
	}

	for again := time.Tick(200 * time.Millisecond); len(missing) > 0; maps.DeleteFunc(missing, known) {
		select {
		case <-again:
		case <-ctx.Done():
			return fmt.Errorf("检索属性 %v 尚不可用：%w", missing, ctx.Err())
		}
	}

	e.searchEnabled = true
	return nil
}

// addSearchAttributes creates search attributes. Temporal's servers learn of a new namespace some seconds after
// its creation, so it tries again while the namespace is not found, until ctx ends. If a second server gave that
// answer, the first passes it on as Unavailable.
func (e *Engine) addSearchAttributes(
	ctx context.Context, namespace string, attributes map[string]enumspb.IndexedValueType,
) error {
	request := &operatorservice.AddSearchAttributesRequest{Namespace: namespace, SearchAttributes: attributes}
	again := time.Tick(200 * time.Millisecond)
	for {
		_, err := e.client.OperatorService().AddSearchAttributes(ctx, request)
		if !errors.As(err, new(*serviceerror.NamespaceNotFound)) && !errors.As(err, new(*serviceerror.Unavailable)) {
			return err
		}
		select {
		case <-again:
		case <-ctx.Done():
			return err
		}
	}
}

// searchAttributes returns the search attributes with which a case's workflow starts: the filing unit, or none if
// search is disabled.
func (e *Engine) searchAttributes(f procedure.Filing) temporal.SearchAttributes {
	if !e.searchEnabled {
		return temporal.SearchAttributes{}
	}
	return temporal.NewSearchAttributes(
		temporal.NewSearchAttributeKeyKeyword(procedure.SearchUnit).ValueSet(f.Initiator.Unit),
	)
}
