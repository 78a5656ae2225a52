// Package charge shows a bug: an in-process mutex guarding data that several
// processes share.
package charge

import (
	"context"
	"sync"
)

// Invoices is the database that all processes share.
type Invoices interface {
	Status(ctx context.Context, id string) (string, error)
	SetStatus(ctx context.Context, id, status string) error
}

// Provider debits the customer's balance, in the same database.
type Provider interface {
	Charge(ctx context.Context, id string) error
}

// Pod is one process that charges invoices.
type Pod struct {
	Invoices Invoices
	Provider Provider

	mu sync.Mutex
}

// part charge

// Charge charges the invoice unless it is already paid.
func (p *Pod) Charge(ctx context.Context, id string) error {
	p.mu.Lock() // BUG: every process has its own mutex.
	defer p.mu.Unlock()

	status, err := p.Invoices.Status(ctx, id)
	if err != nil {
		return err
	}
	if status == "paid" {
		return nil
	}
	if err := p.Provider.Charge(ctx, id); err != nil {
		return err
	}
	return p.Invoices.SetStatus(ctx, id, "paid")
}

// end
