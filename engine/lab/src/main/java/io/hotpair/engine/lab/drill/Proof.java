package io.hotpair.engine.lab.drill;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.SystemSettings;
import io.hotpair.engine.internal.snapshot.RestoreChecks;
import io.hotpair.engine.internal.snapshot.ServiceInstances;
import io.hotpair.engine.lab.drill.proof.AccountsProof;
import io.hotpair.engine.lab.drill.proof.AnswerLog;
import io.hotpair.engine.lab.drill.proof.ClientEvidence;
import io.hotpair.engine.lab.drill.proof.ClientHistory;
import io.hotpair.engine.lab.drill.proof.HistoryWriter;
import io.hotpair.engine.lab.drill.proof.LinkProof;
import io.hotpair.engine.lab.drill.proof.OutputLogCheck;
import io.hotpair.engine.lab.drill.proof.OutputProof;
import io.hotpair.engine.lab.drill.proof.OutputSink;
import io.hotpair.engine.lab.drill.proof.ProvenJournal;
import io.hotpair.engine.lab.drill.proof.RealTimeOrder;
import io.hotpair.engine.lab.drill.proof.ReceivedOutputs;
import io.hotpair.engine.lab.drill.proof.ReferenceRun;
import io.hotpair.engine.lab.harness.PairSite;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.lab.harness.runqueue.RunQueueLatency;
import io.hotpair.engine.operator.inspect.JournalVerification;
import io.hotpair.engine.operator.inspect.StreamNames;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.JournalReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the evidence for a drill's verdict from the files that the processes have written. Not
 * thread-safe.
 *
 * <p>Each component is checked against a reference run over its journal. Each link is checked
 * against the journals of its source and target components. A clearing component is checked against
 * the trades of the order book that feeds it.
 */
final class Proof {
  private final DrillPlan plan;
  private final DrilledSystem system;
  private final List<ClientHistory> histories;
  private final List<ClientEvidence> clients = new ArrayList<>();
  private final List<NodeEvidence> components = new ArrayList<>();
  private final List<LinkProof> links;
  private final Map<String, JournalReader> journals = new HashMap<>();
  private final Optional<SystemSettings.Link> cleared;
  private final Optional<AccountsProof> accounts;
  private final Remarks remarks;
  private final List<String> runTroubles;
  private final List<String> troubles = new ArrayList<>();

  /** Creates the proof. The first history must belong to the drill's first client. */
  Proof(
      DrillPlan plan,
      DrilledSystem system,
      List<ClientHistory> histories,
      Remarks remarks,
      List<String> runTroubles) {
    this.remarks = remarks;
    this.plan = plan;
    this.system = system;
    this.histories = histories;
    this.runTroubles = runTroubles;
    List<SystemSettings.Link> all = system.site().links();
    links = all.stream().map(link -> new LinkProof(link, system.streamOf(link))).toList();
    cleared =
        all.stream()
            .filter(link -> kindOf(link.to()) == ServiceKind.CLEARING)
            .filter(link -> kindOf(link.from()) == ServiceKind.ORDERBOOK)
            .findFirst();
    accounts =
        cleared.map(link -> new AccountsProof(system.streamOf(link), TradingSystem.ACCOUNTS));
  }

  private ServiceKind kindOf(String component) {
    return ServiceKind.of(system.component(component).site().settings());
  }

  Verdict verdict(
      LoadResult load,
      Saturation saturation,
      RunQueueLatency runQueue,
      List<ReceivedOutputs> taken,
      List<FaultGap> faults)
      throws IOException {
    PairSite entry = system.entry().site();
    List<OutputLogCheck> logs = new ArrayList<>();
    if (StreamNames.hasOutputs(plan.service().newService())) {
      for (int id : entry.nodeIds()) {
        logs.add(new OutputLogCheck(entry.letterOf(id), entry.directoryOf(id)));
      }
    }
    OutputProof outputs = logs.isEmpty() ? null : new OutputProof(taken, logs);
    system.components().forEach(component -> prove(component, outputs));
    logs.forEach(OutputLogCheck::close);
    for (LinkProof link : links) {
      link.compare(journals.get(link.link().to()), system.catchUp().publishedOver(link.link()));
    }
    if (plan.history().isPresent()) {
      new HistoryWriter(plan.service().newCodec(), entry::letterOf)
          .write(plan.history().get(), histories);
    }
    troubles.addAll(runTroubles);
    return new Verdict(
        load,
        saturation,
        runQueue,
        clients,
        components,
        links,
        accounts,
        Optional.ofNullable(outputs).map(OutputProof::evidence),
        RealTimeOrder.violation(histories),
        system.entry().failovers(histories.get(0).answers()),
        plan.kills(),
        faults,
        plan.faults(),
        system.components().stream()
            .flatMap(component -> component.observer().events().stream())
            .filter(event -> event.is("cleared"))
            .count(),
        remarks,
        troubles);
  }

  private void prove(DrilledComponent component, OutputProof outputs) {
    PairSite site = component.site();
    List<ProvenJournal> all = new ArrayList<>();
    for (int nodeId : site.replicaIds()) {
      Path directory = site.directoryOf(nodeId);
      all.add(ProvenJournal.open(directory));
      try {
        JournalVerification.of(directory);
      } catch (JournalException e) {
        String what = "node " + site.letterOf(nodeId) + "'s journal is damaged: ";
        troubles.add(site.prefix() + what + e.getMessage());
      }
    }
    ProvenJournal journal = ProvenJournal.longest(all);
    if (journal.begin() > 0 && !links.isEmpty()) {
      throw new CommandException(
          "the drill cannot be verified: the journals of "
              + site.component()
              + " begin after record "
              + journal.begin()
              + ". Run it with --set hotpair.retention=keep");
    }
    journals.put(site.component(), journal.reader());
    // The drill's nodes read a peer's snapshot only into a new instance, unlike embedded ones (S8).
    new RestoreChecks(
            kindOf(site.component())::newService, site.settings().getInt(Setting.SESSION_WINDOW))
        .ofJournal(journal.reader(), journal.snapshot().orElse(null))
        .ifPresent(fault -> troubles.add(site.prefix() + fault));
    List<OutputSink> published =
        sinksFor(site.component(), component == system.entry() ? outputs : null);
    components.add(
        NodeEvidence.of(
            component,
            journal,
            system.catchUp().caughtUpSequence(component),
            ends -> runReference(component, journal, ends, published)));
  }

  /**
   * Performs one reference run for each client, and returns the first result. A component without
   * clients gets a single run.
   */
  private ReferenceRun.Result runReference(
      DrilledComponent component,
      ProvenJournal journal,
      Collection<Long> ends,
      List<OutputSink> published) {
    PairSite site = component.site();
    int window = site.settings().getInt(Setting.SESSION_WINDOW);
    boolean isEntry = component == system.entry();
    ClientHistory nobody = new ClientHistory(0, new AnswerLog(0), null, false);
    List<ReferenceRun.Result> runs = new ArrayList<>();
    for (ClientHistory client : isEntry ? histories : List.of(nobody)) {
      ReplicatedService service = kindOf(site.component()).newService();
      // All reference runs publish the same outputs, so check them only once.
      List<OutputSink> sinks = runs.isEmpty() ? published : List.of();
      ReferenceRun.Result run =
          ReferenceRun.of(
              journal,
              isEntry ? remarks.coverage().watch(service) : service,
              window,
              client.sessionId(),
              client.answers(),
              ends,
              sinks);
      runs.add(run);
      if (isEntry) {
        clients.add(ClientEvidence.of(client, run));
      }
      if (cleared.isPresent() && cleared.get().to().equals(site.component())) {
        accounts.get().compare(service);
      }
      ServiceInstances.discard(service);
    }
    return runs.get(0);
  }

  /** Returns the checkers that need the outputs of a component. */
  private List<OutputSink> sinksFor(String component, OutputProof outputs) {
    List<OutputSink> sinks = new ArrayList<>();
    links.stream().filter(link -> link.link().from().equals(component)).forEach(sinks::add);
    if (cleared.isPresent() && cleared.get().from().equals(component)) {
      sinks.add(accounts.get());
    }
    if (outputs != null) {
      sinks.add(outputs);
    }
    return sinks;
  }
}
