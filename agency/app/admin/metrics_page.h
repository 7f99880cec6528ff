#pragma once
// Collects a snapshot of metric values, and serializes it in the Prometheus text format.

#include <prometheus/metric_family.h>
#include <prometheus/text_serializer.h>

#include <string>
#include <vector>

namespace symbolon::app {

class MetricsPage {
 public:
  void Gauge(const char* name, const char* help) {
    metrics_.push_back({name, help, prometheus::MetricType::Gauge, {}});
  }
  void Counter(const char* name, const char* help) {
    metrics_.push_back({name, help, prometheus::MetricType::Counter, {}});
  }
  // Adds a series to the metric of the last Gauge or Counter call. The labels keep their order.
  void Add(uint64_t value, std::vector<prometheus::ClientMetric::Label> labels = {}) {
    prometheus::ClientMetric& series = metrics_.back().metric.emplace_back();
    series.label = std::move(labels);
    series.gauge.value = series.counter.value = static_cast<double>(value);
  }
  std::string Text() const { return prometheus::TextSerializer().Serialize(metrics_); }

 private:
  std::vector<prometheus::MetricFamily> metrics_;
};

}  // namespace symbolon::app
