package main

import (
	"encoding/json"
	"io"
	"net/http"
)

const maxValueBytes = 1 << 20

// newHandler returns the routes for clients. Followers answer only the status, and refuse the rest with 503.
func newHandler(node *node, store *store) http.Handler {
	routes := http.NewServeMux()

	routes.HandleFunc("PUT /kv/{key...}", func(w http.ResponseWriter, r *http.Request) {
		value, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxValueBytes))
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		if err := node.apply(encodeSet(r.PathValue("key"), value)); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		w.WriteHeader(http.StatusNoContent)
	})

	routes.HandleFunc("GET /kv/{key...}", func(w http.ResponseWriter, r *http.Request) {
		if err := node.confirmLeader(); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		value, found := store.get(r.PathValue("key"))
		if !found {
			http.Error(w, "no such key", http.StatusNotFound)
			return
		}
		w.Header().Set("Content-Type", "application/octet-stream")
		w.Write(value)
	})

	routes.HandleFunc("GET /status", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		json.NewEncoder(w).Encode(map[string]any{
			"leads":        node.confirmLeader() == nil,
			"appliedIndex": node.raft.AppliedIndex(),
		})
	})

	return routes
}
